import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { TlsOptions } from '../../clients/http';
import { VaultClient } from '../../clients/vault';
import { checkUnsealed, locate } from '../../clients/vault-connection';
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
 * Connects to any Vault with the variables of the `vault` command, and with the token that `vault login` stored.
 *
 * @param stacks Stacks that provide the address of Vault if VAULT_ADDR is not set. @default - none
 * @throws UserError if a variable is invalid, there is no token, or Vault is not available.
 * @see https://developer.hashicorp.com/vault/docs/commands#configure-environment-variables
 */
export async function connectLive(
  variables: NodeJS.ProcessEnv = process.env,
  stacks: readonly SynthesizedStack[] = [],
): Promise<LiveVault> {
  if (!variables['VAULT_ADDR'] && stacks.length === 0) {
    throw new UserError('VAULT_ADDR is not set. Set it to the address of Vault: https://<host>:<port>.');
  }
  const { address, ca, token } = locate(stacks, {
    ...variables,
    VAULT_TOKEN: variables['VAULT_TOKEN'] || storedToken(variables),
  });
  if (!token) throw new UserError(`There is no token for Vault at ${address}. Run vault login, or set VAULT_TOKEN.`);
  const pace = new Pace(rateIn(variables));
  const trusted = ca ?? (variables['VAULT_CACERT_BYTES'] || caFolder(variables));
  const root = new VaultClient(address, trusted, token, { tls: tlsIn(variables) });
  const { enterprise, version } = await checkUnsealed(root);
  // The community edition ignores the namespace of a request.
  const hasNamespaces = enterprise !== false;
  return { vault: root.inNamespace(hasNamespaces ? namespaceIn(variables) : ''), pace, version, hasNamespaces };
}

function storedToken({ HOME }: NodeJS.ProcessEnv): string {
  const file = join(HOME || homedir(), '.vault-token');
  const token = isFile(file) ? readFileSync(file, 'utf8').trim() : '';
  if (/^[\x21-\x7e]*$/.test(token)) return token;
  throw new UserError(`${file} has more than a token. Run vault login again, or set VAULT_TOKEN.`);
}

function namespaceIn({ VAULT_NAMESPACE: given = '' }: NodeJS.ProcessEnv): string {
  if (/^[\x21-\x7e]*$/.test(given)) return given.replace(/^\/*root\/*$/, '');
  throw new UserError(`VAULT_NAMESPACE: '${given}' is not a namespace. Write it as admin/team.`);
}

function rateIn({ VAULT_RATE_LIMIT: given }: NodeJS.ProcessEnv): number | undefined {
  if (!given) return undefined;
  const rate = Number(/^([\d.]+)(:\d+)?$/.exec(given)?.[1]);
  if (rate > 0) return rate;
  throw new UserError(`VAULT_RATE_LIMIT: '${given}' is not a rate. Use the number of requests a second, such as 50.`);
}

function caFolder({ VAULT_CAPATH: folder }: NodeJS.ProcessEnv): string | undefined {
  if (!folder) return undefined;
  const isFolder = existsSync(folder) && statSync(folder).isDirectory();
  const names = isFolder ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  const files = names.map((name) => join(folder, name)).filter(isFile);
  const pems = files.map((file) => readFileSync(file, 'utf8')).filter((pem) => pem.includes('BEGIN CERTIFICATE'));
  if (pems.length > 0) return pems.join('\n');
  throw new UserError(`VAULT_CAPATH: '${folder}' has no certificate. Use a folder with the PEM file of Vault's CA.`);
}

function tlsIn(variables: NodeJS.ProcessEnv): TlsOptions {
  const { VAULT_TLS_SERVER_NAME: servername, VAULT_SKIP_VERIFY: skip = '' } = variables;
  if (!/^(|0|1|t|f|true|false)$/i.test(skip)) {
    throw new UserError(`VAULT_SKIP_VERIFY: '${skip}' is not allowed. Use true or false.`);
  }
  return {
    ...(servername && { servername }),
    ...(/^[1t]/i.test(skip) && { rejectUnauthorized: false }),
    ...clientCertificate(variables),
  };
}

function clientCertificate({
  VAULT_CLIENT_CERT: cert = '',
  VAULT_CLIENT_KEY: key = '',
}: NodeJS.ProcessEnv): TlsOptions {
  if (!cert && !key) return {};
  try {
    const pair = { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8') };
    createSecureContext(pair);
    return pair;
  } catch {
    throw new UserError(
      'VAULT_CLIENT_CERT and VAULT_CLIENT_KEY are not a certificate and its key. Set both to the paths of PEM files, or neither.',
    );
  }
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
