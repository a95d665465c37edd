import { UserError } from '../../../constructs/user-error';
import { shareHolderName } from '../../../policies/names';
import { awsAccessAs } from '../../clients/aws';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { checkUnsealed, type VaultTarget, vaultClient, withStoredToken } from '../../clients/vault-connection';
import { loginAs } from '../../clients/vault-login';
import type { Target } from '../../context';
import { ownerHasShares, requireOwnVault } from '../../own-vault';

export interface ShareOptions {
  /** Nonce of the attempt that gets the share. */
  readonly nonce: string;
  /** Name of the holder whose IAM role logs in. @default - the caller's token is used */
  readonly holder?: string | undefined;
}

/** Connects with the login of a holder, or with the caller's token if there is one: Vault requires a token from 2.0 on. */
export async function connectForShares(context: Target & VaultTarget, holder?: string): Promise<VaultClient> {
  requireOwnVault(context.environment, ownerHasShares);
  const identity = holder ? context.identity : await withStoredToken(context);
  const { vault } = vaultClient({ ...context, identity });
  await checkUnsealed(vault);
  if (holder) await logInAsHolder(context, vault, holder);
  return vault;
}

/**
 * Gives the client a token that can only give a share, by the IAM role that reads the holder's share.
 *
 * @throws UserError if there is no such holder, or if AWS or Vault refuses.
 */
async function logInAsHolder(context: Target & VaultTarget, vault: VaultClient, holder: string): Promise<void> {
  const { environment, stacks } = context;
  const { name, recovery } = environment;
  const holders = new Map(Object.entries(recovery?.holders ?? {}));
  const { readerRoleArn } = holders.get(holder) ?? {};
  if (!readerRoleArn) {
    throw new UserError(
      `${name} has no holder '${holder}'. Its holders are: ${[...holders.keys()].join(', ') || 'none'}.`,
    );
  }
  const stack = stacks.find(({ part }) => part === 'vault')!;
  const { path, role, credentials } = loginAs(stack, shareHolderName, awsAccessAs(context, readerRoleArn));
  const body = { role, ...(await credentials()) };
  const { auth } = await vault.expect('POST', path, { token: '', body, seconds: 30 }).catch((error) => {
    if (!(error instanceof VaultRefusal)) throw error;
    throw new UserError(
      `Vault refuses the login as ${role}: ${error.message.replace(/\s+/g, ' ').trim()}. Apply ${stack.name}, or see docs/runbooks/no-login.md.`,
    );
  });
  vault.useToken(auth.client_token);
}
