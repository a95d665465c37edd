import { UserError } from '../../constructs/user-error';
import { table } from '../output';
import { ask } from '../prompt';
import type { Holder } from './holder-keys';

export function keyTable(holders: readonly Holder[]): string {
  const rows = holders.map(({ name, fingerprint, owner }) => [name, fingerprint, owner.slice(0, 40)]);
  return table(['holder', 'fingerprint', 'key of'], rows);
}

/** @param purpose Completes "type … to …". @throws UserError if the name of the environment is not typed. */
export async function confirmKeys(name: string, threshold: number, purpose: string): Promise<void> {
  if (!process.stdin.isTTY) {
    throw new UserError('There is no terminal to confirm at. Compare the fingerprints first, and then add --yes.');
  }
  console.error(`${threshold} of these holders can generate a root token. Compare each fingerprint with its holder.`);
  const answer = await ask(`If all are correct, type ${name} to ${purpose}: `);
  if (answer !== name) throw new UserError('Not confirmed. Nothing was changed.');
}
