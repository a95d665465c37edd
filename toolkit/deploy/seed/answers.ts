import { UserError } from '../../../constructs/user-error';
import type { KvFields } from '../../../constructs/vault/engines/kv-field';
import { shownKey } from '../../input/read-entries';
import type { Io } from '../../io';
import { askedFields, type Values } from '../../operate/secrets/secrets';
import type { Given } from './given';

/** Values that a person has given, by path. */
export type Answers = ReadonlyMap<string, Values>;

export function listed(fields: readonly string[]): string {
  return fields.join(', ') || 'no field';
}

/**
 * Matches given values with the fields of their secret.
 *
 * @param needed Fields that must have a value. @default - all that are asked for
 * @throws UserError for an unknown, repeated, missing or damaged value. The message contains no values.
 */
export function valuesFor(given: Given, fields: KvFields, needed = askedFields(fields)): Values {
  const { path } = given;
  const names = Object.keys(fields);
  const asked = askedFields(fields);
  const values = new Map<string, string>();
  for (const { field, value, place, isVariable } of given.values) {
    const refuse = (mistake: string) => new UserError(`${place}: ${mistake}`);
    const alike = isVariable ? names.filter((name) => asVariable(name) === asVariable(field)) : [];
    const [name, other] = names.includes(field) ? [field] : alike;
    if (other) throw refuse(`'${field}' can be ${name} or ${other}. Write it as the field is written.`);
    if (!name) throw refuse(`${shownKey(field)} is not a field of '${path}'. It needs values for ${listed(asked)}.`);
    if (!asked.includes(name)) throw refuse(`seed generates '${name}' of '${path}'. Remove it.`);
    if (values.has(name)) throw refuse(`'${name}' of '${path}' is given twice. Keep one of them.`);
    const damage = damageOf(value);
    if (damage) throw refuse(`the value of '${name}' in '${path}' ${damage}`);
    values.set(name, value);
  }
  if (needed.every((name) => values.has(name))) return Object.fromEntries(values);
  throw new UserError(
    `${given.place}: '${path}' needs values for ${listed(needed)}. Given: ${listed([...values.keys()])}.`,
  );
}

function asVariable(name: string): string {
  return name.toUpperCase().replace(/[.-]/g, '_');
}

/** Why a text cannot be the value that was meant. */
function damageOf(value: string): string | undefined {
  if (value.trim() === '') return 'is empty.';
  if (/[\p{Surrogate}\uFFFD]/u.test(value)) {
    return 'has a character that was lost in a conversion of encodings. Copy it again from its source.';
  }
  const count = (word: string) => value.split(`-----${word} `).length;
  if (count('BEGIN') !== count('END'))
    return 'is incomplete: its lines -----BEGIN and -----END do not pair. Copy all of it.';
  return undefined;
}

/**
 * Asks in the terminal, until the answer is usable.
 *
 * @param empty What an empty answer does: completes "press Enter to …".
 */
export async function askValue(io: Io, path: string, field: string, empty: string): Promise<string> {
  const fromFile = `give a file: --secret ${path} --value-file ${field}=<file>`;
  for (;;) {
    const value = await io.askHidden(`${path} ${field} (hidden; press Enter to ${empty}): `, {
      pem: true,
      otherwise: `Enter it again, or ${fromFile}`,
    });
    const blanks =
      value === value.trim() || value.includes('\n')
        ? undefined
        : `begins or ends with a blank. Enter it without, or ${fromFile}`;
    const damage = value && (blanks ?? damageOf(value));
    if (!damage) return value;
    io.info(`The value ${damage}`);
  }
}

/** Asks for the values of secrets. An empty answer skips the secret. */
export async function askAnswers(
  io: Io,
  secrets: readonly { readonly path: string; readonly fields: KvFields }[],
): Promise<Answers> {
  const answers = new Map<string, Values>();
  for (const { path, fields } of secrets) {
    const values: Record<string, string> = {};
    for (const field of askedFields(fields)) {
      values[field] = await askValue(io, path, field, 'skip');
      if (values[field] === '') break;
    }
    if (!Object.values(values).includes('')) answers.set(path, values);
  }
  return answers;
}
