import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { vaultAddressVariable } from '../../stacks/names';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { isLiteral } from '../../synth/terraform-json';
import { type Health, VaultClient } from './vault';

/** Environment variables of the `vault` command. The token is never an argument, because other users of the machine can see arguments. */
export type VaultVariables = Readonly<Partial<Record<'VAULT_ADDR' | 'VAULT_TOKEN' | 'VAULT_CACERT', string>>>;

/** Variables with which Terraform connects to the same Vault. The path is absolute, because Terraform runs in the folder of a stack. */
export function vaultVariables({ VAULT_ADDR, VAULT_CACERT }: VaultVariables = process.env): NodeJS.ProcessEnv {
  return {
    ...(VAULT_ADDR && { [`TF_VAR_${vaultAddressVariable}`]: VAULT_ADDR }),
    ...(VAULT_CACERT && { VAULT_CACERT: resolve(VAULT_CACERT) }),
  };
}

/**
 * Returns a client with the caller's token, after checking that Vault is unsealed.
 *
 * @param stacks Stacks of one environment. They contain the address of Vault, which `VAULT_ADDR` overrides.
 * @throws UserError if the token is missing or invalid, or Vault is not available.
 */
export async function connect(
  stacks: readonly SynthesizedStack[],
  variables: VaultVariables = process.env,
): Promise<{ readonly address: string; readonly vault: VaultClient }> {
  const { address, vault } = reach(stacks, variables);
  if (!variables.VAULT_TOKEN) throw new UserError(`Log in to Vault at ${address}, and put the token into VAULT_TOKEN.`);
  await checkUnsealed(vault);
  await refuseInvalidToken(vault, address);
  return { address, vault };
}

/**
 * Returns a client without sending a request, so Vault can be sealed or uninitialized. The client has the caller's token, if there is one.
 *
 * @throws UserError if a variable is invalid.
 */
export function reach(
  stacks: readonly SynthesizedStack[],
  variables: VaultVariables = process.env,
): { readonly address: string; readonly vault: VaultClient } {
  const { address, ca, token } = locate(stacks, variables);
  const vault = new VaultClient(address, ca, token);
  const namespace = stacks[0]?.environment.existing?.vault?.namespace;
  return { address, vault: namespace ? vault.inNamespace(namespace) : vault };
}

/** Returns the address of Vault, its CA and the caller's token, without sending a request. @throws UserError if a variable is invalid. */
export function locate(
  stacks: readonly SynthesizedStack[],
  variables: VaultVariables = process.env,
): { readonly address: string; readonly ca?: string; readonly token?: string } {
  const address = checkAddress(variables.VAULT_ADDR || addressIn(stacks));
  const { VAULT_TOKEN: token } = variables;
  if (token && !/^[\x21-\x7e]+$/.test(token)) {
    throw new UserError(
      'VAULT_TOKEN has a space, a line break or another invalid character. Set it to the token only.',
    );
  }
  return {
    address,
    ...(variables.VAULT_CACERT && { ca: readCa(variables.VAULT_CACERT) }),
    ...(token && { token }),
  };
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

function readCa(file: string): string {
  const ca = existsSync(file) && statSync(file).isFile() ? readFileSync(file, 'utf8') : '';
  if (ca.includes('-----BEGIN CERTIFICATE-----')) return ca;
  throw new UserError(`VAULT_CACERT: '${file}' has no certificate. Use the PEM file of Vault's CA.`);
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

/** Refuses an invalid token. A valid token can lack the permission to look itself up. */
async function refuseInvalidToken(vault: VaultClient, address: string): Promise<void> {
  const { status, body } = await vault.call('GET', 'auth/token/lookup-self');
  if (status === 403 && JSON.stringify(body).includes('invalid token')) {
    throw new UserError(
      `Vault at ${address} refuses the token in VAULT_TOKEN: it is invalid or expired. Log in again.`,
    );
  }
}
