import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { config, type Key, readKeys } from 'openpgp';
import type { Environment } from '../../config/environment';
import { UserError } from '../../constructs/user-error';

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

function readKey(name: string, folder: string, key: string): string {
  const file = join(folder, `${key}.asc`);
  try {
    return readFileSync(file, 'utf8');
  } catch {
    throw new UserError(
      `${name}: the file ${file} cannot be read. Ask the holder for the output of gpg --armor --export ${key}, and save it there.`,
    );
  }
}

/**
 * @param armored One armored public key.
 * @throws UserError that says why a share cannot be encrypted with the key.
 */
export async function checkKey(name: string, fingerprint: string | undefined, armored: string): Promise<Holder> {
  const refuse = (reason: string): never => {
    throw new UserError(`${name}: the key ${fingerprint ?? ''} ${reason}`);
  };
  const [key, ...others] = await readKeys({ armoredKeys: armored }).catch(() =>
    refuse('is not an armored OpenPGP key. Export it again with gpg --armor --export.'),
  );
  if (!key || others.length > 0) return refuse('shares its file with other keys. Save each key in a file of its own.');
  const actual = key.getFingerprint().toUpperCase();
  if (fingerprint && actual !== fingerprint) return refuse(`is not in its file, which has the key ${actual}.`);
  if (key.isPrivate()) {
    return refuse(
      'is a private key. Treat it as leaked: ask the holder for a new key pair, and for its public key only.',
    );
  }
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
  if (weak) return refuse(`uses ${weak}, which is too weak. Use Curve25519, or RSA with at least ${minRsaBits} bits.`);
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

function weakness(key: KeyOrSubkey): string | undefined {
  const { algorithm, bits = 0 } = key.getAlgorithmInfo();
  if (algorithm.startsWith('rsa')) return bits < minRsaBits ? `RSA with ${bits} bits` : undefined;
  return /^(dsa|elgamal)$/.test(algorithm) ? algorithm.toUpperCase() : undefined;
}
