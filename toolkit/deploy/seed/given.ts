import { basename } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import { type Entry, mistakeAt, readEntries, shownKey } from '../../input/read-entries';
import {
  type Input,
  type Limit,
  MiB,
  readFileInput,
  readStandardInput,
  type Stream,
  textOf,
} from '../../input/read-input';
import { isDotenv, readDotenv } from './dotenv';

const answersLimit: Limit = { bytes: 2 * MiB, of: 'the values of secrets' };
/** Vault's Raft storage has the same limit for a whole secret. */
const valueLimit: Limit = { bytes: MiB, of: 'a value' };

/** Options of `seed` that give values. */
export interface Sources {
  /** Standard input, if it has the values. */
  readonly stdin?: Stream;
  readonly from?: string;
  /** Each is `<field>=<file>`. */
  readonly valueFile?: readonly string[];
}

/** A value from a file or from standard input. */
interface GivenValue {
  readonly field: string;
  readonly value: string;
  /** Where it is, for messages. */
  readonly place: string;
  /** Whether `field` is the name of a variable, so that `API_KEY` stands for `api_key`. */
  readonly isVariable?: boolean;
}

/** Values for one secret. */
export interface Given {
  readonly path: string;
  readonly place: string;
  readonly values: readonly GivenValue[];
}

/**
 * Reads the values that the options name. Needs neither the stacks nor Vault.
 *
 * @param only The secret for values that name none. @default - such values are refused
 * @returns undefined if no option gives values
 * @throws UserError whose message contains no values.
 */
export async function readGiven(
  { stdin, from, valueFile = [] }: Sources,
  only: string | undefined,
): Promise<readonly Given[] | undefined> {
  if (stdin && from !== undefined) throw new UserError('Use either --from or --from-stdin.');
  if (valueFile.length > 0 && !only) throw new UserError('--value-file needs one --secret <mount>/<path>.');
  const file = from === undefined ? undefined : readFileInput(from, answersLimit);
  const input = stdin ? await readStandardInput(answersLimit, stdin) : file;
  const given = input && parseGiven(input, only, from);
  if (!only || valueFile.length === 0) return given;
  const values = [...(given?.find(({ path }) => path === only)?.values ?? []), ...valueFile.map(readValueFile)];
  return [...(given ?? []).filter(({ path }) => path !== only), { path: only, place: '--value-file', values }];
}

/** Reads JSON, YAML or `.env`. The name of the file decides which, or else the first line. */
export function parseGiven(input: Input, only?: string, file = ''): readonly Given[] {
  const { name } = input;
  const text = linesOf(input);
  const extension = /\.(json|ya?ml|env)$/i.exec(basename(file))?.[1]?.toLowerCase();
  const isVariable = extension ? extension === 'env' : isDotenv(text);
  const json = extension ? extension === 'json' : /^\s*[{[]/.test(text);
  if (text.trim() === '') throw new UserError(`${name} is empty.`);
  const entries = isVariable ? readDotenv(name, text) : readEntries(name, text, { json, exact: true });

  const valuesIn = (fields: readonly Entry[]) =>
    fields.map(({ key, line, value }): GivenValue => {
      if (typeof value === 'string') return { field: key, value, place: `${name}, line ${line}`, isVariable };
      throw mistakeAt(name, line, `the value of ${shownKey(key)} is a mapping. Write one text, in quotes.`);
    });
  if (only && typeof entries[0]?.value === 'string') return [{ path: only, place: name, values: valuesIn(entries) }];
  return entries.map(({ key, line, value }) => {
    if (typeof value !== 'string') return { path: key, place: `${name}, line ${line}`, values: valuesIn(value) };
    const nested = isVariable ? '' : 'Write {"<mount>/<path>": {"<field>": "<value>"}}, or give only fields. ';
    throw mistakeAt(name, line, `${shownKey(key)} belongs to no secret. ${nested}Name their secret with one --secret.`);
  });
}

/** A CR alone also ends a line. Otherwise the lines after it would become part of a value. */
function linesOf(input: Input): string {
  return textOf(input).replaceAll('\r', '\n');
}

function readValueFile(option: string): GivenValue {
  const [, field, file] = /^([\w.-]+)=(.+)$/s.exec(option) ?? [];
  if (!field || !file) throw new UserError('--value-file: write <field>=<file>, for example bundle=ca.pem.');
  const text = linesOf(readValue(field, file));
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  // Editors and `echo` end a file with a line break, which is not part of a password.
  return { field, value: lines.length > 1 ? text : (lines[0] ?? ''), place: `'${file}'` };
}

/** Someone may have written the value itself instead of a file, so the message does not repeat it. */
function readValue(field: string, file: string): Input {
  try {
    return readFileInput(file, valueLimit);
  } catch (error) {
    throw new UserError((error as Error).message.replace(`'${file}'`, `--value-file: the file for '${field}'`));
  }
}
