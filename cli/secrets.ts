import { z } from 'zod';
import { UserError } from '../constructs/user-error';
import { type KvFields, parseFields } from '../constructs/vault/engines/kv-field';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { type VaultClient, VaultRefusal } from './clients/vault';
import { colour, counted, table } from './output';

/** A KV secret that a stack declares. */
export interface DeclaredSecret {
  /** `<mount>/<name>`. */
  readonly path: string;
  readonly mount: string;
  readonly name: string;
  /** Name of the stack that writes the metadata. */
  readonly stack: string;
}

/** All KV secrets that the stacks declare, sorted by path. */
export function declaredSecrets(stacks: readonly SynthesizedStack[]): readonly DeclaredSecret[] {
  const secrets = stacks.flatMap((stack) => {
    const endpoints = stack.resources('vault_generic_endpoint').map(({ config }) => String(config['path']));
    const mounts = stack.resources('vault_mount').filter(({ config }) => config['type'] === 'kv');
    return mounts.flatMap(({ config: { path: mount } }) => {
      const metadata = `${mount}/metadata/`;
      const names = endpoints.filter((path) => path.startsWith(metadata)).map((path) => path.slice(metadata.length));
      return names.map((name) => ({ path: `${mount}/${name}`, mount: String(mount), name, stack: stack.name }));
    });
  });
  return secrets.sort(byPath);
}

/** The secrets that `--secret` names. @param paths @default - all @throws UserError if no stack declares one of them. */
export function namedSecrets<Secret extends { readonly path: string }>(
  environment: string,
  declared: readonly Secret[],
  paths: readonly string[] | undefined,
): readonly Secret[] {
  const unknown = paths?.find((path) => !declared.some((secret) => secret.path === path));
  if (unknown === undefined) return declared.filter(({ path }) => !paths || paths.includes(path));
  const example = declared[0] ? `, for example ${declared[0].path}` : '';
  throw new UserError(`--secret: no stack of ${environment} declares '${unknown}'. Write <mount>/<path>${example}.`);
}

function byPath(a: { readonly path: string }, b: { readonly path: string }): number {
  return a.path < b.path ? -1 : 1;
}

export type Freshness = 'fresh' | 'due soon' | 'overdue' | 'no value';

/** Metadata of a secret in Vault. It contains no values. */
export interface SecretStatus {
  readonly state: Freshness;
  readonly fields: KvFields;
  readonly class?: string;
  /** Current version. 0 if the secret has no value yet. */
  readonly version: number;
  /** Time at which the current version was written. */
  readonly writtenAt?: Date;
  /** Whole days since then. */
  readonly ageDays?: number;
  /** Age at which the secret is overdue. @default - never */
  readonly limitDays?: number;
}

const metadata = z.object({
  current_version: z.number(),
  updated_time: z.coerce.date(),
  custom_metadata: z.object({
    fields: z.string(),
    class: z.string().optional(),
    rotation_days: z.coerce.number().int().positive().optional(),
  }),
});

/** @throws UserError if Vault has no such secret, or its metadata does not come from a stack. */
export async function readStatus(
  vault: VaultClient,
  { mount, name, path, stack }: DeclaredSecret,
  now = new Date(),
): Promise<SecretStatus> {
  const answer = await vault.expect('GET', `${mount}/metadata/${name}`);
  const { data, error } = metadata.safeParse(answer.data);
  if (!data)
    throw new UserError(`${path}: its metadata has no valid ${error.issues[0]?.path.join('.')}. Apply ${stack} again.`);
  const { current_version: version, updated_time: writtenAt, custom_metadata: labels } = data;
  const { class: secretClass, rotation_days: limitDays } = labels;
  const age = (now.getTime() - writtenAt.getTime()) / 86_400_000;
  return {
    ...{ fields: parseFields(labels.fields), version, state: version > 0 ? freshness(age, limitDays) : 'no value' },
    ...(version > 0 && { writtenAt, ageDays: Math.floor(age) }),
    ...(secretClass && { class: secretClass }),
    ...(limitDays && { limitDays }),
  };
}

export function freshness(ageDays: number, limitDays = Number.POSITIVE_INFINITY): Freshness {
  if (ageDays >= limitDays) return 'overdue';
  return ageDays >= 0.8 * limitDays ? 'due soon' : 'fresh';
}

export type Values = Readonly<Record<string, string>>;

/** Names of the fields whose values a person must enter. */
export function askedFields(fields: KvFields): readonly string[] {
  return Object.keys(fields).filter((name) => fields[name] === 'asked');
}

/** Values for all other fields. Vault generates the random ones. */
export async function generateValues(vault: VaultClient, fields: KvFields, now: Date): Promise<Values> {
  const values: Record<string, string> = {};
  for (const [name, source] of Object.entries(fields)) {
    const argument = source.slice(source.indexOf(':') + 1);
    if (source === 'written-at') values[name] = now.toISOString();
    if (source.startsWith('text:')) values[name] = argument;
    if (source.startsWith('random:')) {
      const { data } = await vault.expect('POST', `sys/tools/random/${argument}`, { body: { format: 'base64' } });
      values[name] = data.random_bytes;
    }
  }
  return values;
}

/**
 * Writes a new version, unless the secret has changed in the meantime.
 *
 * @param current Current version. 0 if the secret has no value yet.
 * @param method `PATCH` keeps the fields that `values` does not have.
 * @returns whether the version was written.
 */
export async function writeVersion(
  vault: VaultClient,
  { mount, name }: DeclaredSecret,
  current: number,
  values: Values,
  method: 'POST' | 'PATCH' = 'POST',
): Promise<boolean> {
  try {
    await vault.expect(method, `${mount}/data/${name}`, { body: { options: { cas: current }, data: values } });
    return true;
  } catch (error) {
    if (error instanceof VaultRefusal && error.message.includes('check-and-set parameter did not match')) return false;
    throw error;
  }
}

/** Result of a command for one secret. */
export interface Outcome extends Partial<Pick<SecretStatus, 'class' | 'ageDays' | 'limitDays'>> {
  readonly path: string;
  readonly state: 'seeded' | 'existed' | 'skipped' | 'rotated' | 'replaced' | Freshness | Failure['state'];
  /** What to do about it. */
  readonly reason?: string;
}

export interface Failure {
  readonly state: 'refused' | 'not applied' | 'failed';
  readonly reason: string;
}

/**
 * Runs `work` for each secret, one after the other. An error does not stop the others: it is the outcome of its secret.
 *
 * @param needs What the token needs, for example `the persona 'auditor'`.
 */
export async function outcomesOf<Secret extends { readonly path: string; readonly stack: string }, Result>(
  secrets: readonly Secret[],
  needs: (secret: Secret) => string,
  work: (secret: Secret) => Promise<Result>,
): Promise<readonly ({ readonly path: string } & (Result | Failure))[]> {
  const outcomes = [];
  for (const secret of secrets) {
    const result = await work(secret).catch((error) => failureOf(error, needs(secret), secret.stack));
    outcomes.push({ path: secret.path, ...result });
  }
  return outcomes;
}

function failureOf(error: Error, needs: string, stack: string): Failure {
  const status = error instanceof VaultRefusal ? error.status : undefined;
  if (status === 403) return { state: 'refused', reason: `the token needs ${needs}` };
  if (status === 404) return { state: 'not applied', reason: `apply ${stack} first` };
  // Any other class of error is a defect of this program.
  if (!status && !(error instanceof UserError)) throw error;
  return { state: 'failed', reason: error.message.replace(/\s+/g, ' ').trim() };
}

/** States that someone must act on. */
const failures: readonly string[] = ['overdue', 'refused', 'not applied', 'failed'];

/**
 * Prints outcomes, sorted by path. The program exits with 1 if one of them is a failure.
 *
 * @param columns Further columns of the table: title and property.
 */
export function printOutcomes(
  outcomes: readonly Outcome[],
  json = false,
  columns: Readonly<Record<string, keyof Outcome>> = {},
): void {
  const rows = [...outcomes].sort(byPath);
  if (rows.some(({ state }) => failures.includes(state))) process.exitCode = 1;
  if (json) {
    console.log(JSON.stringify(rows, null, 2));
    return;
  }
  const cells = rows.map((row) => [
    row.path,
    ...Object.values(columns).map((property) => String(row[property] ?? '-')),
    coloured(row.state),
  ]);
  const reasons = rows.flatMap(({ state, reason }) => (reason ? `${coloured(state)}: ${reason}` : []));
  const states = [...new Set(rows.map(({ state }) => state))];
  const counts = states.map((state) => `${rows.filter((row) => row.state === state).length} ${coloured(state)}`);
  console.log(table(['secret', ...Object.keys(columns), 'state'], cells));
  for (const reason of new Set(reasons)) console.log(reason);
  console.log([counted(rows.length, 'secret'), ...counts].join(', '));
}

function coloured(state: Outcome['state']): string {
  if (failures.includes(state)) return colour.red(state);
  if (['skipped', 'due soon', 'no value'].includes(state)) return colour.yellow(state);
  return ['seeded', 'rotated', 'replaced'].includes(state) ? colour.green(state) : state;
}
