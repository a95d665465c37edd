import { confirm } from '../../confirm';
import type { Io } from '../../io';
import { table } from '../../text';
import type { Holder } from './holder-keys';

export function keyTable(holders: readonly Holder[]): string {
  const rows = holders.map(({ name, fingerprint, owner }) => [name, fingerprint, owner.slice(0, 40)]);
  return table(['holder', 'fingerprint', 'key of'], rows);
}

/** @param purpose Completes "do you want to …". @throws UserError if the name of the environment is not typed. */
export async function confirmKeys(io: Io, name: string, threshold: number, purpose: string): Promise<void> {
  io.info(`${threshold} of these holders can generate a root token. Compare each fingerprint with its holder.`);
  await confirm(io, {
    question: `Are all correct, and do you want to ${purpose}?`,
    word: name,
    action: 'changed',
    withoutTerminal: 'There is no terminal to confirm at. Compare the fingerprints first, and then add --yes.',
  });
}
