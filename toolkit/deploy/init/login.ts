import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, texts } from '../../../synth/terraform-json';
import { awsAccess, hasAssumed } from '../../clients/aws';
import type { VaultClient } from '../../clients/vault';
import { type Login, loginAs } from '../../clients/vault-login';
import type { Target } from '../../context';
import { poll } from '../../poll';
import { printable } from '../../text';

/** Roles that can repair Vault when there is no root token. */
const repairers = ['ci-apply', 'break-glass'];

/**
 * Finds a login with the caller's IAM role.
 *
 * @param stack The stack that configures Vault.
 * @param caller ARN that AWS reports for the caller.
 * @param wanted Roles of Vault, the best one first. @default - those that can repair Vault without a root token
 * @returns the reason if the caller can use neither
 */
export function findLogin(
  target: Target,
  stack: SynthesizedStack,
  caller: string,
  wanted: readonly string[] = repairers,
): Login | { readonly reason: string } {
  const roles = wanted.flatMap((role) =>
    stack.resources('vault_aws_auth_backend_role').filter(({ config }) => config['role'] === role),
  );
  const rolesIn = (config: Block) => texts(config['bound_iam_principal_arns']);
  const found = roles.find(({ config }) => rolesIn(config).some((arn) => hasAssumed(caller, arn)));
  if (!found) {
    const allowed = [...new Set(roles.flatMap(({ config }) => rolesIn(config)))];
    return { reason: `${caller} cannot log in as ${wanted.join(' or ')}. Run this as ${allowed.join(' or ')}` };
  }
  return loginAs(stack, String(found.config['role']), awsAccess(target));
}

/**
 * Logs in, checks that the token has the policy of the role, and revokes the token. Retries, because AWS takes some seconds to apply a
 * change of IAM.
 *
 * @returns the role and the path of the login
 * @throws UserError if Vault refuses the login, or the token has other policies.
 */
export async function proveLogin(vault: VaultClient, { path, role, credentials }: Login, seconds = 9): Promise<string> {
  const result = await poll(
    async () => {
      const body = { role, ...(await credentials()) };
      const { auth } = await vault.expect('POST', path, { body, seconds: 30 });
      await vault.call('POST', 'auth/token/revoke-self', { token: auth.client_token });
      return auth.policies.includes(role) ? auth : `its policies are ${printable(auth.policies.join(', '))}`;
    },
    seconds,
    3,
  );
  if (typeof result !== 'string') return `${role} by ${path}`;
  throw new UserError(`The login as ${role} failed: ${result}`);
}
