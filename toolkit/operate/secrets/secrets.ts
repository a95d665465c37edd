import { generate, isConflict } from '../../../checks/compliance/secret-state';
import { UserError } from '../../../constructs/user-error';
import type { KvFields } from '../../../constructs/vault/engines/kv-field';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import type { DeclaredSecret, SecretStatus } from './secret-status';

export { type DeclaredSecret, freshness, readStatus, type SecretStatus } from './secret-status';

/** All KV secrets that the stacks declare, sorted by path. */
export function declaredSecrets(stacks: readonly SynthesizedStack[]): readonly DeclaredSecret[] {
  const secrets = stacks.flatMap((stack) => {
    const endpoints = stack.resources('vault_generic_endpoint').map(({ config }) => config);
    const mounts = stack.resources('vault_mount').filter(({ config }) => config['type'] === 'kv');
    return mounts.flatMap(({ config: { path: mount } }) => {
      const metadata = `${mount}/metadata/`;
      return endpoints.flatMap(({ path, data_json }) => {
        if (!String(path).startsWith(metadata)) return [];
        const name = String(path).slice(metadata.length);
        return { path: `${mount}/${name}`, mount: String(mount), name, stack: stack.name, ...labelsIn(data_json) };
      });
    });
  });
  return secrets.sort(byPath);
}

/** Leaves out labels that only Terraform can compute. */
function labelsIn(json: unknown): Pick<DeclaredSecret, 'labels'> {
  try {
    const labels = JSON.parse(String(json)).custom_metadata;
    return labels && !/\$\{\w+[.(]/.test(labels.fields) ? { labels } : {};
  } catch {
    return {};
  }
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

export function byPath(a: { readonly path: string }, b: { readonly path: string }): number {
  return a.path < b.path ? -1 : 1;
}

export type Values = Readonly<Record<string, string>>;

/** Names of the fields whose values a person must enter. */
export function askedFields(fields: KvFields): readonly string[] {
  return Object.keys(fields).filter((name) => fields[name] === 'asked');
}

/** Values for all other fields. Vault generates the random ones. */
export function generateValues(vault: VaultClient, fields: KvFields, now: Date): Promise<Values> {
  return generate(fields, now, (path, body) => vault.expect('POST', path, { body }));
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
    if (error instanceof VaultRefusal && isConflict(error)) return false;
    throw error;
  }
}

/** Result of a command for one secret. */
export interface Outcome
  extends Partial<Pick<SecretStatus, 'class' | 'ageDays' | 'limitDays' | 'missing' | 'undeclared'>> {
  readonly path: string;
  readonly state: 'seeded' | 'existed' | 'skipped' | 'rotated' | 'replaced' | SecretStatus['state'] | Failure['state'];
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
const failures: readonly string[] = [
  'overdue',
  'deleted',
  'destroyed',
  'incomplete',
  'refused',
  'not applied',
  'failed',
];

export function needsAction(state: Outcome['state']): boolean {
  return failures.includes(state);
}
