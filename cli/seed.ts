import { text } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { UserError } from '../constructs/user-error';
import type { KvFields } from '../constructs/vault/engines/kv-field';
import { synthesizeOne } from '../synth/synthesize';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import type { VaultClient } from './clients/vault';
import { connect } from './clients/vault-connection';
import { askHidden } from './prompt';
import {
  askedFields,
  type DeclaredSecret,
  declaredSecrets,
  generateValues,
  type Outcome,
  outcomesOf,
  printOutcomes,
  readStatus,
  type Values,
  writeVersion,
} from './secrets';

interface SeedOptions {
  readonly fromStdin?: boolean;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export async function seed(environment: string, { fromStdin, dryRun, json }: SeedOptions): Promise<void> {
  const { stacks } = synthesizeOne(environment);
  const seedables = seedablesOf(stacks);
  const { address, vault } = await connect(stacks);
  console.error(`Reading the secrets of ${environment} from Vault at ${address}`);
  const { waiting, settled } = await findWaiting(vault, seedables);
  if (dryRun) {
    printOutcomes([...settled, ...waiting.map(planned)], json);
    return;
  }
  const answers = fromStdin
    ? parseAnswers(await text(process.stdin), seedables, waiting)
    : await askAnswers(process.stdin.isTTY ? waiting : []);
  printOutcomes([...settled, ...(await seedWaiting(vault, waiting, answers))], json);
}

function planned({ path, fields }: Waiting) {
  const asked = askedFields(fields);
  const generated = Object.keys(fields).filter((field) => !asked.includes(field));
  const reason = `${path}: seed asks for ${listed(asked)}, and generates ${listed(generated)}`;
  return { path, state: 'no value', asked, generated, reason } as const;
}

/** A secret or a configuration that can get its first values from {@link seed}. */
export interface Seedable {
  readonly path: string;
  /** Stack that creates it. */
  readonly stack: string;
  /** What the token needs, for example `the persona 'auditor'`. */
  readonly needs: string;
  /** Fields to write, or undefined if it has values already. */
  missing(vault: VaultClient): Promise<KvFields | undefined>;
  /** Writes the first values. @returns false if someone else has written values in the meantime. */
  write(vault: VaultClient, values: Values): Promise<boolean>;
}

type Waiting = Seedable & { readonly fields: KvFields };

export function seedablesOf(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return [...declaredSecrets(stacks).map(seedableSecret), ...seedableRoots(stacks)];
}

export function seedableSecret(secret: DeclaredSecret): Seedable {
  return {
    ...{ path: secret.path, stack: secret.stack, needs: `the access that grantSeed gives on '${secret.mount}'` },
    missing: async (vault) => {
      const { version, fields } = await readStatus(vault, secret);
      return version === 0 ? fields : undefined;
    },
    write: (vault, values) => writeVersion(vault, secret, 0, values),
  };
}

/** Configurations with credentials that Terraform would store in its state: the OIDC client, and the Azure application of Vault. */
export function seedableRoots(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return stacks.flatMap((stack) => {
    const oidc = stack.resources('vault_jwt_auth_backend').filter(({ config }) => config['type'] === 'oidc');
    const azure = stack.resources('vault_azure_secret_backend');
    return [
      ...oidc.map(({ config }) => seedableRoot(`auth/${config['path']}`, stack.name, 'oidc_client')),
      ...azure.map(({ config }) =>
        seedableRoot(String(config['path']), stack.name, 'client', `${config['path']}/rotate-root`),
      ),
    ];
  });
}

/**
 * @param client Prefix of the fields with the ID and the secret.
 * @param rotate Endpoint that replaces the secret by one that only Vault has. @default - there is none
 * @see https://developer.hashicorp.com/vault/api-docs/auth/jwt#configure
 * @see https://developer.hashicorp.com/vault/api-docs/secret/azure#configure-access
 */
function seedableRoot(mount: string, stack: string, client: string, rotate?: string): Seedable {
  const [path, id] = [`${mount}/config`, `${client}_id`];
  const read = async (vault: VaultClient): Promise<Values> => (await vault.expect('GET', path)).data;
  return {
    ...{ path, stack },
    needs: rotate ? `read and update on ${path}, and update on ${rotate}` : "the persona 'break-glass'",
    missing: async (vault) => ((await read(vault))[id] ? undefined : { [id]: 'asked', [`${client}_secret`]: 'asked' }),
    write: async (vault, values) => {
      // These endpoints have no check-and-set.
      const present = await read(vault);
      if (present[id]) return false;
      // Vault replaces the whole configuration of an OIDC auth method.
      await vault.expect('POST', path, { body: { ...(!rotate && present), ...values } });
      if (!rotate) return true;
      await vault.expect('POST', rotate, { seconds: 60 }).catch(({ message }: Error) => {
        throw new UserError(`the secret was written, but not rotated: ${message}. Run: vault write -f ${rotate}`);
      });
      return true;
    },
  };
}

/** Finds out what has no values yet. Writes nothing. */
export async function findWaiting(
  vault: VaultClient,
  seedables: readonly Seedable[],
): Promise<{ readonly waiting: readonly Waiting[]; readonly settled: readonly Outcome[] }> {
  const waiting: Waiting[] = [];
  const outcomes = await outcomesOf(
    seedables,
    ({ needs }) => needs,
    async (seedable) => {
      const fields = await seedable.missing(vault);
      if (fields) waiting.push({ ...seedable, fields });
      return { state: 'existed' } as const;
    },
  );
  return { waiting, settled: outcomes.filter(({ path }) => !waiting.some((one) => one.path === path)) };
}

/** Writes first values. Never replaces existing ones. */
export function seedWaiting(
  vault: VaultClient,
  waiting: readonly Waiting[],
  answers: Answers,
  now = new Date(),
): Promise<readonly Outcome[]> {
  return outcomesOf(
    waiting,
    ({ needs }) => needs,
    async (one): Promise<Omit<Outcome, 'path'>> => {
      const given = answers.get(one.path);
      if (!given && askedFields(one.fields).length > 0) {
        return {
          state: 'skipped',
          reason: 'only a person has the values. Enter them in a terminal, or use --from-stdin',
        };
      }
      const values = { ...(await generateValues(vault, one.fields, now)), ...given };
      return { state: (await one.write(vault, values)) ? 'seeded' : 'existed' };
    },
  );
}

/** Values that a person has given, by path. */
type Answers = ReadonlyMap<string, Values>;

const shape = z.record(z.string(), z.record(z.string(), z.string()));

/**
 * Reads answers from JSON. Answers for secrets that have values already are ignored.
 *
 * @throws UserError if an answer does not have exactly the fields that are asked for. The message contains no values.
 */
export function parseAnswers(json: string, seedables: readonly Seedable[], waiting: readonly Waiting[]): Answers {
  const refuse = (mistake: string) => new UserError(`Standard input: ${mistake} Nothing was written.`);
  let answers: z.infer<typeof shape>;
  try {
    answers = shape.parse(JSON.parse(json));
  } catch {
    throw refuse('this is not valid JSON of the form {"<mount>/<path>": {"<field>": "<value>"}}.');
  }
  for (const [path, values] of Object.entries(answers)) {
    if (!seedables.some((one) => one.path === path)) throw refuse(`no stack declares '${path}'.`);
    const fields = waiting.find((one) => one.path === path)?.fields;
    const given = Object.keys(values).filter((field) => values[field] !== '');
    if (fields && !isDeepStrictEqual(new Set(given), new Set(askedFields(fields)))) {
      throw refuse(`'${path}' needs values for ${listed(askedFields(fields))}. Given: ${listed(given)}.`);
    }
  }
  return new Map(Object.entries(answers));
}

function listed(fields: readonly string[]): string {
  return fields.join(', ') || 'no field';
}

/** Asks in the terminal. An empty answer skips the secret. */
async function askAnswers(waiting: readonly Waiting[]): Promise<Answers> {
  const answers = new Map<string, Values>();
  for (const { path, fields } of waiting) {
    const values: Record<string, string> = {};
    for (const field of askedFields(fields)) {
      values[field] = await askHidden(`${path} ${field} (hidden; press Enter to skip): `);
      if (values[field] === '') break;
    }
    if (!Object.values(values).includes('')) answers.set(path, values);
  }
  return answers;
}
