// Connects to Vault with the variables of the `vault` command. The token is never an argument, which other users of the machine can see.
// https://developer.hashicorp.com/vault/docs/commands#configure-environment-variables
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { vaultAddressVariable } from '../../stacks/names';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { isLiteral } from '../../synth/terraform-json';
import type { Identity, Variables } from '../identity';
import { type Health, VaultClient } from './vault';
import { skipsVerification, vaultTls } from './vault-tls';

export interface VaultTarget {
  readonly identity: Identity;
  /** Stacks of one environment. They provide the namespace, and the address of Vault unless VAULT_ADDR is set. */
  readonly stacks: readonly SynthesizedStack[];
}

export interface VaultConnection {
  readonly address: string;
  readonly vault: VaultClient;
}

interface ClientOptions {
  /** Whether VAULT_SKIP_VERIFY applies. Only for commands that transfer neither secrets nor shares. @default false */
  readonly allowSkipVerify?: boolean;
}

const tokenPattern = /^[\x21-\x7e]*$/;

/**
 * Returns a client with the token of {@link vaultToken}, after checking that Vault is unsealed.
 *
 * @throws UserError if the token is missing or invalid, or Vault is not available.
 */
export async function connectToVault(target: VaultTarget): Promise<VaultConnection> {
  const { address, vault } = vaultClient(target);
  const source = vault.hasToken ? 'VAULT_TOKEN' : '~/.vault-token';
  const token = vaultToken(target.identity);
  if (!token) throw new UserError(`Log in to Vault at ${address}, and put the token into VAULT_TOKEN.`);
  await checkUnsealed(vault);
  vault.useToken(token);
  // A valid token can lack the permission to look itself up.
  const { status, body } = await vault.call('GET', 'auth/token/lookup-self');
  if (status === 403 && JSON.stringify(body).includes('invalid token')) {
    throw new UserError(`Vault at ${address} refuses the token in ${source}: it is invalid or expired. Log in again.`);
  }
  return { address, vault };
}

/**
 * Returns a client without sending a request, so Vault can be sealed or uninitialized. The client has the token in VAULT_TOKEN, if that is
 * set. For the client of a single pod, call {@link VaultClient.at}.
 *
 * @throws UserError if a variable is invalid.
 */
export function vaultClient(
  { identity, stacks }: VaultTarget,
  { allowSkipVerify }: ClientOptions = {},
): VaultConnection {
  const address = checkAddress(identity.variables['VAULT_ADDR'] || addressIn(stacks));
  const { ca, ...verified } = vaultTls(identity);
  const tls = allowSkipVerify && skipsVerification(identity) ? { ...verified, rejectUnauthorized: false } : verified;
  const vault = new VaultClient(address, ca, givenToken(identity), { tls });
  return { address, vault: vault.inNamespace(stacks[0]?.environment.existing?.vault?.namespace ?? '') };
}

/** For work that needs a token: returns VAULT_TOKEN, or else the token that `vault login` stored. @throws UserError if it is malformed. */
export function vaultToken(identity: Identity): string | undefined {
  return givenToken(identity) ?? storedToken(identity);
}

/**
 * For work that can do without a token: sets VAULT_TOKEN to the token that `vault login` stored, if this Vault accepts it promptly.
 * Otherwise, the identity is unchanged. The token can be expired or belong to another Vault, and this Vault may not exist yet.
 */
export async function withStoredToken(target: VaultTarget): Promise<Identity> {
  const { identity } = target;
  if (identity.variables['VAULT_TOKEN']) return identity;
  try {
    const token = storedToken(identity);
    if (!token) return identity;
    await vaultClient(target).vault.expect('GET', 'auth/token/lookup-self', { token, seconds: 2, retry: false });
    return identity.with({ VAULT_TOKEN: token });
  } catch {
    return identity;
  }
}

/** Variables with which Terraform connects to the same Vault, without the token. Paths are absolute, because it runs in a stack's folder. */
export function vaultVariables({ variables }: Identity): Variables {
  // The real state would describe the throw-away Vault, and that Vault would rotate the passwords of real databases.
  if (variables['STRONGROOM_DEV'])
    throw new UserError(
      'This shell belongs to strongroom dev, and its Vault is a throw-away one. Leave it first: exit',
    );
  const { VAULT_ADDR, VAULT_CACERT_BYTES, VAULT_TLS_SERVER_NAME } = variables;
  const paths = ['VAULT_CACERT', 'VAULT_CAPATH', 'VAULT_CLIENT_CERT', 'VAULT_CLIENT_KEY'].flatMap((name) =>
    variables[name] ? [[name, resolve(variables[name])]] : [],
  );
  return {
    ...(VAULT_ADDR && { [`TF_VAR_${vaultAddressVariable}`]: VAULT_ADDR }),
    ...(VAULT_CACERT_BYTES && { VAULT_CACERT_BYTES }),
    ...(VAULT_TLS_SERVER_NAME && { VAULT_TLS_SERVER_NAME }),
    ...Object.fromEntries(paths),
  };
}

/** @throws UserError that says what to check, if Vault does not answer. */
export async function readHealth(vault: VaultClient): Promise<Health> {
  return vault.health().catch(({ code, message }) => {
    const reason = code ?? message;
    throw new UserError(`Vault does not answer at ${vault.address} (${reason}). Check VAULT_ADDR and VAULT_CACERT.`);
  });
}

/** @throws UserError if Vault is sealed or not initialized, or does not answer. */
export async function checkUnsealed(vault: VaultClient): Promise<Health> {
  const health = await readHealth(vault);
  const { state } = health;
  if (state === 'sealed' || state === 'not initialized') throw new UserError(`Vault at ${vault.address} is ${state}.`);
  return health;
}

function givenToken({ variables: { VAULT_TOKEN: token = '' } }: Identity): string | undefined {
  if (tokenPattern.test(token)) return token || undefined;
  throw new UserError('VAULT_TOKEN has a space, a line break or another invalid character. Set it to the token only.');
}

function storedToken({ variables: { HOME, USERPROFILE } }: Identity): string | undefined {
  const home = HOME || USERPROFILE;
  if (!home) return undefined;
  const file = join(home, '.vault-token');
  let token: string;
  try {
    token = readFileSync(file, 'utf8').trim();
  } catch {
    return undefined;
  }
  if (tokenPattern.test(token)) return token || undefined;
  throw new UserError(`${file} has more than a token. Run vault login again, or set VAULT_TOKEN.`);
}

function addressIn(stacks: readonly SynthesizedStack[]): string {
  const addresses = stacks.flatMap((stack) =>
    stack.providers.filter(({ type }) => type === 'vault').map(({ config }) => stack.known(config['address'])),
  );
  const address = addresses.find(isLiteral);
  if (!address) throw new UserError('No stack has the address of Vault. Set VAULT_ADDR.');
  return address;
}

function checkAddress(given: string): string {
  const address = given.replace(/\/+$/, '');
  const url = URL.canParse(address) ? new URL(address) : undefined;
  const loopback = /^(127\.\d+\.\d+\.\d+|localhost|\[::1\])$/.test(url?.hostname ?? '');
  const isBase = !/[?#]|\/v1$/.test(address);
  if (isBase && (url?.protocol === 'https:' || (url?.protocol === 'http:' && loopback))) return address;
  throw new UserError(
    `VAULT_ADDR: '${given}' is not allowed. Use https://<host>:<port>. Plain HTTP is allowed for this machine only.`,
  );
}
