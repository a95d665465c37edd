import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { shareHolderName } from '../../../policies/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { ambient } from '../../ambient';
import { awsAccessAs } from '../../clients/aws';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { loginAs } from '../../deploy/init/login';

/** The options of a command with which a holder gives a share. */
export interface ShareOptions {
  /** Nonce of the attempt that gets a share. */
  readonly share?: string;
  /** Name of the holder whose IAM role logs in. @default - the token in VAULT_TOKEN is used */
  readonly holder?: string;
}

/** @throws UserError if the options name a holder, but no attempt. */
export function checkShareOptions({ share, holder }: ShareOptions): void {
  if (!holder || share) return;
  throw new UserError('--holder logs in to give a share. Add --share <nonce>, or leave it out to start an attempt.');
}

/**
 * Gives the client a token that can only give a share, by the IAM role that reads the holder's share.
 *
 * @throws UserError if there is no such holder, or if AWS or Vault refuses.
 */
export async function logInAsHolder(
  environment: Environment,
  stacks: readonly SynthesizedStack[],
  vault: VaultClient,
  holder: string,
): Promise<void> {
  const { name, recovery } = environment;
  const holders = new Map(Object.entries(recovery?.holders ?? {}));
  const { readerRoleArn } = holders.get(holder) ?? {};
  if (!readerRoleArn) {
    throw new UserError(
      `${name} has no holder '${holder}'. Its holders are: ${[...holders.keys()].join(', ') || 'none'}.`,
    );
  }
  const stack = stacks.find(({ part }) => part === 'vault')!;
  const { path, role, credentials } = loginAs(stack, shareHolderName, awsAccessAs(ambient(environment), readerRoleArn));
  const body = { role, ...(await credentials()) };
  const { auth } = await vault.expect('POST', path, { token: '', body, seconds: 30 }).catch((error) => {
    if (!(error instanceof VaultRefusal)) throw error;
    throw new UserError(
      `Vault refuses the login as ${role}: ${error.message.replace(/\s+/g, ' ').trim()}. Apply ${stack.name}, or see docs/runbooks/no-login.md.`,
    );
  });
  vault.useToken(auth.client_token);
}
