import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { UserError } from '../../constructs/user-error';
import type { Identity, Variables } from '../identity';
import type { TlsOptions } from './http';

export interface VaultTls extends Omit<TlsOptions, 'rejectUnauthorized'> {
  /** PEM of the certificate authorities to trust. @default - those of Node.js */
  readonly ca?: string;
}

/** Reads the TLS variables of the `vault` command, except VAULT_SKIP_VERIFY. @throws UserError if a variable is invalid. */
export function vaultTls({ variables }: Identity): VaultTls {
  const { VAULT_TLS_SERVER_NAME: servername } = variables;
  const ca = caFile(variables) ?? caText(variables) ?? caFolder(variables);
  return { ...(ca && { ca }), ...(servername && { servername }), ...clientCertificate(variables) };
}

/** @throws UserError if VAULT_SKIP_VERIFY is not a boolean. */
export function skipsVerification({ variables: { VAULT_SKIP_VERIFY: skip = '' } }: Identity): boolean {
  if (/^(|0|1|t|f|true|false)$/i.test(skip)) return /^[1t]/i.test(skip);
  throw new UserError(`VAULT_SKIP_VERIFY: '${skip}' is not allowed. Use true or false.`);
}

function caFile({ VAULT_CACERT: file }: Variables): string | undefined {
  if (!file) return undefined;
  const ca = isFile(file) ? readFileSync(file, 'utf8') : '';
  if (hasCertificate(ca)) return ca;
  throw new UserError(`VAULT_CACERT: '${file}' has no certificate. Use the PEM file of Vault's CA.`);
}

function caText({ VAULT_CACERT_BYTES: ca }: Variables): string | undefined {
  if (!ca) return undefined;
  if (hasCertificate(ca)) return ca;
  throw new UserError("VAULT_CACERT_BYTES has no certificate. Set it to the PEM text of Vault's CA.");
}

function caFolder({ VAULT_CAPATH: folder }: Variables): string | undefined {
  if (!folder) return undefined;
  const isFolder = existsSync(folder) && statSync(folder).isDirectory();
  const names = isFolder ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  const files = names.map((name) => join(folder, name)).filter(isFile);
  const pems = files.map((file) => readFileSync(file, 'utf8')).filter(hasCertificate);
  if (pems.length > 0) return pems.join('\n');
  throw new UserError(`VAULT_CAPATH: '${folder}' has no certificate. Use a folder with the PEM file of Vault's CA.`);
}

function clientCertificate({ VAULT_CLIENT_CERT: cert = '', VAULT_CLIENT_KEY: key = '' }: Variables): TlsOptions {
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

function hasCertificate(pem: string): boolean {
  return pem.includes('-----BEGIN CERTIFICATE-----');
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
