import { UserError } from '../../../constructs/user-error';
import type { VaultClient } from '../../clients/vault';
import { checkUnsealed, type VaultTarget, vaultClient, vaultToken } from '../../clients/vault-connection';
import type { Variables } from '../../identity';
import { Pace } from './pace';

/** A running Vault to read from. */
export interface LiveVault {
  /** Client with the caller's token and namespace. */
  readonly vault: VaultClient;
  readonly pace: Pace;
  readonly version: string;
  /** False for the community edition. */
  readonly hasNamespaces: boolean;
}

/**
 * Connects to any Vault, in the namespace of VAULT_NAMESPACE. Without stacks, VAULT_ADDR must be set.
 *
 * @throws UserError if a variable is invalid, there is no token, or Vault is not available.
 */
export async function connectLive(target: VaultTarget): Promise<LiveVault> {
  const { variables } = target.identity;
  if (!variables['VAULT_ADDR'] && target.stacks.length === 0) {
    throw new UserError('VAULT_ADDR is not set. Set it to the address of Vault: https://<host>:<port>.');
  }
  const { address, vault } = vaultClient(target, { allowSkipVerify: true });
  const token = vaultToken(target.identity);
  if (!token) throw new UserError(`There is no token for Vault at ${address}. Run vault login, or set VAULT_TOKEN.`);
  const pace = new Pace(rateIn(variables));
  vault.useToken(token);
  const root = vault.inNamespace('');
  const { enterprise, version } = await checkUnsealed(root);
  // The community edition ignores the namespace of a request.
  const hasNamespaces = enterprise !== false;
  return { vault: root.inNamespace(hasNamespaces ? namespaceIn(variables) : ''), pace, version, hasNamespaces };
}

function namespaceIn({ VAULT_NAMESPACE: given = '' }: Variables): string {
  if (/^[\x21-\x7e]*$/.test(given)) return given.replace(/^\/*root\/*$/, '');
  throw new UserError(`VAULT_NAMESPACE: '${given}' is not a namespace. Write it as admin/team.`);
}

function rateIn({ VAULT_RATE_LIMIT: given }: Variables): number | undefined {
  if (!given) return undefined;
  const rate = Number(/^([\d.]+)(:\d+)?$/.exec(given)?.[1]);
  if (rate > 0) return rate;
  throw new UserError(`VAULT_RATE_LIMIT: '${given}' is not a rate. Use the number of requests a second, such as 50.`);
}
