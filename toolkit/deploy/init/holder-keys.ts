import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { config, type Key } from 'openpgp';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { type Input, readFileInput } from '../../input/read-input';
import { keyLimit, keysIn, unsupportedCurve } from './openpgp-keys';

/** A holder of a recovery share, with an OpenPGP key that was checked. */
export interface Holder {
  readonly name: string;
  readonly fingerprint: string;
  /** First user id of the key. */
  readonly owner: string;
  /** The key as Vault expects it: in base64, without armor. */
  readonly publicKey: string;
  /** Ids of the keys that Vault may encrypt the share with, in hexadecimal. */
  readonly encryptionKeyIds: readonly string[];
}

/**
 * Reads the key of each holder from `<fingerprint>.asc` in `folder`, or from `<name>.asc` if the environment names no fingerprint.
 *
 * @throws UserError with one line for each holder without a usable key.
 */
export async function readHolders(
  { holders }: NonNullable<Environment['recovery']>,
  folder: string,
): Promise<readonly Holder[]> {
  const found: Holder[] = [];
  const mistakes: string[] = [];
  for (const [name, { fingerprint }] of Object.entries(holders)) {
    try {
      found.push(await checkKey(name, fingerprint, readKey(name, folder, fingerprint ?? name)));
    } catch (error) {
      mistakes.push((error as Error).message);
    }
  }
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
  return found;
}

function readKey(name: string, folder: string, key: string): Input {
  const file = join(folder, `${key}.asc`);
  if (!existsSync(file)) {
    throw new UserError(
      `${name}: the file ${file} cannot be read. Ask the holder for the output of gpg --armor --export ${key}, and save it there.`,
    );
  }
  try {
    return readFileInput(file, keyLimit);
  } catch (error) {
    throw new UserError(`${name}: ${(error as Error).message}`);
  }
}

/**
 * @param content One public key, in any form that {@link keysIn} reads.
 * @throws UserError that says why a share cannot be encrypted with the key.
 */
export async function checkKey(
  name: string,
  fingerprint: string | undefined,
  content: Input | string,
): Promise<Holder> {
  const refuse = (reason: string): never => {
    throw new UserError(`${name}: the key ${fingerprint ? `${fingerprint} ` : ''}${reason}`);
  };
  // A redirection in Windows PowerShell changes what gpg writes.
  const again = `Export it again: gpg --armor --output <file> --export ${fingerprint ?? name}`;
  const keys = await keysIn(content);
  const [key, ...others] = keys;
  if (!key) return refuse(`is not a complete OpenPGP key, whether armored, binary or in base64. ${again}`);
  if (keys.some((one) => one.isPrivate())) {
    return refuse(
      'is a private key. Treat it as leaked: ask the holder for a new key pair, and for its public key only.',
    );
  }
  if (others.length > 0) return refuse('shares its file with other keys. Save each key in a file of its own.');
  const actual = key.getFingerprint().toUpperCase();
  if (fingerprint && actual !== fingerprint) return refuse(`is not in its file, which has the key ${actual}.`);
  const curve = unsupportedCurve(key);
  if (curve) return refuse(`uses the curve ${curve}, which is not supported. ${strongKeys}`);
  const owner = key.getUserIDs()[0] ?? '';
  if (/[\p{Cc}\p{Cf}]/u.test(owner)) {
    return refuse(
      'has a user ID with control characters, which can hide a fingerprint. Ask the holder for another key.',
    );
  }
  if (await key.isRevoked()) return refuse('is revoked. Ask the holder for a new key.');
  const expires = await key.getExpirationTime();
  if (expires instanceof Date && expires <= new Date()) {
    return refuse(
      `expired on ${expires.toISOString().slice(0, 10)}. Ask the holder to extend it and to send it again.`,
    );
  }
  const encryptionKeys = await findEncryptionKeys(key);
  if (encryptionKeys.length === 0) return refuse('has no valid subkey for encryption. Ask the holder to add one.');
  const weak = [key, ...encryptionKeys].map(weakness).find(Boolean);
  if (weak) return refuse(`uses ${weak}, which is too weak. ${strongKeys}`);
  return {
    name,
    fingerprint: actual,
    owner,
    publicKey: Buffer.from(key.write()).toString('base64'),
    encryptionKeyIds: encryptionKeys.map((one) => one.getKeyID().toHex()),
  };
}

type KeyOrSubkey = Pick<Key, 'getKeyID' | 'getAlgorithmInfo'>;

/** The primary key and subkeys that can encrypt now. Vault may use any of them, so weak ones are included. */
async function findEncryptionKeys(key: Key): Promise<readonly KeyOrSubkey[]> {
  const anyStrength = { ...config, minRSABits: 0, rejectPublicKeyAlgorithms: new Set<never>() };
  const found = await Promise.all(
    key.getKeyIDs().map((id) => key.getEncryptionKey(id, undefined, undefined, anyStrength).catch(() => undefined)),
  );
  return found.filter((one) => one !== undefined);
}

const minRsaBits = 3072;
const strongKeys = `Use Curve25519, or RSA with at least ${minRsaBits} bits.`;

function weakness(key: KeyOrSubkey): string | undefined {
  const { algorithm, bits = 0 } = key.getAlgorithmInfo();
  if (algorithm.startsWith('rsa')) return bits < minRsaBits ? `RSA with ${bits} bits` : undefined;
  return /^(dsa|elgamal)$/.test(algorithm) ? algorithm.toUpperCase() : undefined;
}
