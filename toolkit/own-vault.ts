import type { Environment } from '../config/environment';
import { UserError } from '../constructs/user-error';

/**
 * Refuses a command that operates Vault's servers, if someone else runs them.
 *
 * @param instead Sentence that says what to do.
 */
export function requireOwnVault({ existing, name }: Environment, instead: string): void {
  if (existing.vault) throw new UserError(`'${name}' uses the existing Vault at ${existing.vault.address}. ${instead}`);
}

export const ownerHasShares = 'Its owner has its recovery shares and root tokens.';

/** How the stacks get into an existing Vault before CI has a login. */
export function firstApply(name: string): string {
  return `Log in to it as an administrator, put the token into VAULT_TOKEN, and run: npx strongroom apply ${name}`;
}
