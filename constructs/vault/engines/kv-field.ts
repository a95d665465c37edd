import { shown } from '../../explain';
import { UserError } from '../../user-error';

/** Where the value of a field comes from. Create one with {@link asked}, {@link writtenAt}, {@link random} or {@link text}. */
export type KvField = 'asked' | 'written-at' | `random:${number}` | `text:${string}`;

/** The fields of a secret, by name. */
export type KvFields = Readonly<Record<string, KvField>>;

/**
 * A value that `strongroom seed` asks a person for.
 *
 * @example
 * kv.secret('stripe', { fields: { api_key: asked } });
 */
export const asked: KvField = 'asked';

/**
 * The time at which the version was written, in RFC 3339 and UTC.
 *
 * @example
 * kv.secret('stripe', { fields: { api_key: asked, created_at: writtenAt } });
 */
export const writtenAt: KvField = 'written-at';

/**
 * Random bytes from Vault, in base64.
 *
 * @param bytes Number of bytes, from 16 to 1024.
 * @example
 * kv.secret('session', { fields: { key: random(32) } });
 */
export function random(bytes: number): KvField {
  if (Number.isInteger(bytes) && bytes >= 16 && bytes <= 1024) return `random:${bytes}`;
  throw new UserError(`random: ${shown(bytes)} is not a number of bytes for a secret. Use 16 to 1024.`);
}

/**
 * A fixed value that is not secret, such as an address. It is visible in code, plans and state.
 *
 * @param value Text without blanks.
 * @example
 * kv.secret('stripe', { fields: { url: text('https://api.stripe.com'), api_key: asked } });
 */
export function text(value: string): KvField {
  if (typeof value === 'string' && /^\S+$/.test(value)) return `text:${value}`;
  throw new UserError(`text: ${shown(value)} is not a text without blanks. Remove the blanks, or use asked.`);
}

/** The label that Vault stores with a secret, for example `api_key=random:64 created_at=written-at`. `strongroom seed` reads it. */
export function printFields(fields: KvFields): string {
  return Object.entries(fields)
    .map(([name, source]) => `${name}=${source}`)
    .join(' ');
}

/** Reads what {@link printFields} returns. */
export function parseFields(label: string): KvFields {
  const fields = label.split(' ').map((part): [string, KvField] => {
    const [, name, source] = /^([\w.-]+)=(\S+)$/.exec(part) ?? [];
    if (!name || !source) {
      throw new UserError(
        `'${part}' is not a field of the label '${label}'. Write name=source, with one blank between fields.`,
      );
    }
    return [name, parseField(source)];
  });
  const named = Object.fromEntries(fields);
  if (Object.keys(named).length < fields.length) throw new UserError(`The label '${label}' has one field twice.`);
  return named;
}

/** @throws if no function of this module returns `source`. */
export function parseField(source: string): KvField {
  if (source === asked || source === writtenAt) return source;
  const [, kind, value = ''] = /^(random|text):(.+)$/.exec(source) ?? [];
  if (kind === 'text') return text(value);
  if (kind === 'random') return random(Number(value));
  throw new UserError(`'${source}' is not a source. Use ${asked}, ${writtenAt}, random:<bytes> or text:<value>.`);
}
