import { UserError } from '../../../constructs/user-error';
import type { Io } from '../../io';
import { printable } from '../../text';
import { lookUpAccessor, type RootGeneration } from './root-token';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Runs `work`, which waits for input. @throws UserError at a signal, so that the caller can clean up. */
export async function unlessSignalled<T>(work: () => Promise<T>, closeInput?: () => void): Promise<T> {
  let stop = () => {};
  const stopped = new Promise<never>((_, reject) => {
    stop = () => {
      closeInput?.();
      reject(new UserError('The command was stopped.'));
    };
  });
  for (const signal of signals) process.on(signal, stop);
  try {
    return await Promise.race([work(), stopped]);
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

/**
 * Ends an attempt whose result nobody will decode. If the last share was given, Vault has a root token that never expires: this revokes it.
 *
 * @returns what is left, and what to do about it
 */
export async function abandon(io: Io, generation: RootGeneration, environment: string): Promise<string> {
  const doctor = `If the last share was given, there is a valid one that nobody has: npx strongroom doctor ${environment} finds it.`;
  const isCancelled = await generation.cancel().catch(() => undefined);
  if (isCancelled) return 'The attempt is cancelled.';
  if (isCancelled === undefined) {
    return `The attempt could not be cancelled: tell the holders to stop, log in again, and run npx strongroom root cancel ${environment}. No root token was decoded. ${doctor}`;
  }
  const revoked = await revokeResult(io, generation).catch(() => undefined);
  return revoked
    ? `The root token of the attempt (accessor ${printable(revoked)}) is revoked.`
    : `No root token was decoded. ${doctor}`;
}

/** Revokes the first root token that was generated since the attempt began. @returns its accessor, if there was one */
async function revokeResult(io: Io, { vault, startedAt }: RootGeneration): Promise<string | undefined> {
  const { data } = await vault.expect('GET', 'auth/token/accessors?list=true');
  io.info(`Searching ${data.keys.length} tokens for the root token of the attempt`);
  let first: { readonly accessor: string; readonly creation_time: number } | undefined;
  for (const accessor of data.keys as readonly string[]) {
    const token = await lookUpAccessor(vault, accessor);
    if (token?.path !== 'auth/token/root' || token.creation_time < Math.floor(startedAt / 1000)) continue;
    if (!first || token.creation_time < first.creation_time) first = token;
  }
  if (first) await vault.expect('POST', 'auth/token/revoke-accessor', { body: { accessor: first.accessor } });
  return first?.accessor;
}
