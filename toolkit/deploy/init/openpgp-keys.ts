import { type Key, readKeys } from 'openpgp';
import { type Input, type Limit, MiB, textOf } from '../../input/read-input';

/** Keys with photos and thousands of signatures stay below it. */
export const keyLimit: Limit = { bytes: 4 * MiB, of: 'an OpenPGP key' };

/**
 * Reads all OpenPGP keys of a file: binary or armored as gpg writes them, or in base64 as Vault takes them.
 *
 * @returns no key if any part of the file is not readable as keys
 */
export async function keysIn(content: Input | string): Promise<readonly Key[]> {
  const input = typeof content === 'string' ? { name: 'The key', bytes: Buffer.from(content) } : content;
  const binary = await readKeys({ binaryKeys: input.bytes }).catch(() => undefined);
  if (binary) return binary;
  try {
    // Armor is ASCII, apart from comments in any encoding.
    const text = input.bytes.includes('-----BEGIN PGP ') ? input.bytes.toString('latin1') : textOf(input);
    return await keysInText(text.replace(/\r\n?/g, '\n'));
  } catch {
    return [];
  }
}

async function keysInText(text: string): Promise<readonly Key[]> {
  // OpenPGP.js reads only the first block of a text. Mail programs and wikis indent lines.
  const [, ...blocks] = `\n${text}`
    .replace(/^[ \t]+/gm, '')
    .split(/(?=-----BEGIN PGP (?:PUBLIC|PRIVATE) KEY BLOCK-----)/);
  if (blocks.length > 0) return (await Promise.all(blocks.map((armoredKeys) => readKeys({ armoredKeys })))).flat();
  if (/[^A-Za-z0-9+/=\s]/.test(text)) return [];
  // Node.js stops decoding at padding, so texts that follow each other are decoded one by one.
  const bytes = Buffer.concat(text.split(/=+/).map((part) => Buffer.from(part, 'base64')));
  return bytes.includes('-----BEGIN PGP ') ? keysInText(bytes.toString()) : readKeys({ binaryKeys: bytes });
}

/** The curve of a key, if OpenPGP.js cannot compute with it in Node.js. It would report such a key as invalid. */
export function unsupportedCurve(key: Key): string | undefined {
  const curves = key.getKeys().map((one) => one.getAlgorithmInfo().curve ?? '');
  return curves.find((curve) => /^(brainpool|secp256k1)/.test(curve));
}
