import { UserError } from '../../../constructs/user-error';
import type { VaultClient } from '../../clients/vault';
import { shownKey } from '../../input/read-entries';
import type { Io } from '../../io';
import { askedFields, generateValues, type Outcome, outcomesOf, type Values } from '../../operate/secrets/secrets';
import { askValue, listed, valuesFor } from './answers';
import type { Given } from './given';
import type { Seedable, Stored } from './seedables';

export interface Replacement {
  /** Fields to replace, also generated ones. @default - those that get a value from a person */
  readonly named?: readonly string[] | undefined;
  /** @default - values are asked for in the terminal */
  readonly given?: Given | undefined;
  readonly dryRun?: boolean | undefined;
}

/** Replaces fields of a secret that has values, and keeps its other fields. Writes all fields of a deleted secret. Reads no value. */
export async function replaceValues(
  io: Io,
  vault: VaultClient,
  seedable: Seedable,
  replacement: Replacement,
  now = new Date(),
): Promise<readonly Outcome[]> {
  const { path } = seedable;
  const attempt = <Result>(work: () => Promise<Result>) => outcomesOf([seedable], ({ needs }) => needs, work);
  const found = (await attempt(async () => ({ stored: await seedable.stored(vault) })))[0]!;
  if (!('stored' in found)) return [found];
  const { stored } = found;
  if (!stored) throw new UserError(`'${path}' has no values yet. Run this command without --replace.`);

  const { named = [], dryRun } = replacement;
  const unknown = named.find((field) => !Object.hasOwn(stored.fields, field));
  if (unknown !== undefined) {
    const fields = listed(Object.keys(stored.fields));
    throw new UserError(`--replace: ${shownKey(unknown)} is not a field of '${path}'. It has ${fields}.`);
  }
  const values = await enteredValues(io, path, stored, replacement);
  const generated = Object.entries(stored.fields).filter(
    ([field, source]) => source !== 'asked' && (stored.isGone || named.includes(field) || source === 'written-at'),
  );
  const fields = listed([...Object.keys(values), ...generated.map(([field]) => field)]);
  if (!stored.isGone && named.length === 0 && Object.keys(values).length === 0)
    return [{ path, state: 'existed', reason: 'no value was entered' }];
  if (dryRun) return [{ path, state: 'existed', reason: `${path}: seed would replace ${fields}` }];
  return attempt(async (): Promise<Omit<Outcome, 'path'>> => {
    const all = { ...(await generateValues(vault, Object.fromEntries(generated), now)), ...values };
    if (await stored.replace(all)) return { state: 'replaced', reason: `${path} has new values for ${fields}` };
    return { state: 'failed', reason: `someone else has just changed ${path}. Check that, and run this command again` };
  });
}

/** In a dry run, the fields that would be asked for are empty. */
async function enteredValues(
  io: Io,
  path: string,
  stored: Stored,
  { named, given, dryRun }: Replacement,
): Promise<Values> {
  const asked = askedFields(stored.fields);
  const needed = asked.filter((field) => stored.together || named?.includes(field));
  if (given) {
    const values = valuesFor(given, stored.fields, needed);
    const other = named && Object.keys(values).find((field) => !needed.includes(field));
    if (other) throw new UserError(`${given.place}: --replace does not name '${other}'. Name it, or remove its value.`);
    return values;
  }
  if (!named && asked.length === 0 && !stored.isGone) {
    const all = Object.keys(stored.fields).join(' ');
    throw new UserError(`seed generates all fields of '${path}'. Name those to generate again: --replace ${all}`);
  }
  const wanted = named ? needed : asked;
  if (wanted.length > 0 && !dryRun && !io.isInteractive) {
    throw new UserError(`There is no terminal to ask for ${listed(wanted)}. Use --from, --from-stdin or --value-file.`);
  }
  const values: Record<string, string> = {};
  for (const field of wanted) {
    const isNeeded = needed.includes(field);
    const value = dryRun ? '' : await askValue(io, path, field, isNeeded ? 'stop' : 'keep the value');
    if (value || dryRun) values[field] = value;
    else if (isNeeded) throw new UserError(`'${field}' got no value. Nothing was written.`);
  }
  return values;
}
