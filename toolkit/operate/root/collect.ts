import type { Io } from '../../io';
import { keepRenewing } from './renewal';
import type { Progress, ShareAttempt } from './share-attempt';

/**
 * Collects shares at this terminal, while other holders give theirs elsewhere. Holders can take hours, so neither the end of the login nor a
 * broken connection ends it.
 *
 * @param command With which other holders give their shares.
 * @param decode Takes the encoded token of the last holder, and throws for another text. @default - the attempt has no such result
 * @returns Vault's answer to the last share. Undefined if the attempt has ended elsewhere.
 */
export async function collect(io: Io, attempt: ShareAttempt, command: string, decode?: (encoded: string) => void) {
  const { nonce, vault } = attempt;
  const login = vault.hasToken ? ' --holder <name>' : '';
  io.info(`Attempt ${nonce}. Other holders run: npx strongroom ${command} --share ${nonce}${login}`);
  let renewal = keepRenewing(vault);
  try {
    for (;;) {
      const progress: Progress | Error | undefined = await attempt.progress().catch((error: Error) => error);
      if (!progress) return undefined;
      const isCutOff = progress instanceof Error;
      const answer = (
        await io.askHidden(isCutOff ? howToGoOn(io, progress, Boolean(decode)) : askForShare(progress))
      ).trim();
      if (!answer) continue;
      try {
        if (isCutOff && /^hv[sb]\.[\w.-]+$/.test(answer)) {
          renewal.stop();
          vault.useToken(answer);
          renewal = keepRenewing(vault);
        } else if (isCutOff) {
          if (decode) return void decode(answer);
          io.info('This is not a Vault token.');
        } else {
          const { last } = await attempt.give(answer);
          if (last) return last;
        }
      } catch (error) {
        // The attempt goes on, because it has the shares of other holders.
        io.info((error as Error).message);
      }
    }
  } finally {
    renewal.stop();
  }
}

function askForShare({ given, needed }: Progress): string {
  return `${given} of ${needed} shares. Type one (hidden), or press Enter to refresh: `;
}

function howToGoOn(io: Io, { message, cause }: Error, canDecode: boolean): string {
  const isExpired = (cause as { readonly status?: number } | undefined)?.status === 403;
  io.info(
    isExpired
      ? 'Vault no longer accepts your token. Keep this command running, and log in again at another terminal.'
      : `The attempt cannot be read: ${message}. Keep this command running, and check the connection to Vault.`,
  );
  return `Paste a new Vault token${canDecode ? ' or the encoded token of the last holder' : ''} (hidden), or press Enter to try again: `;
}
