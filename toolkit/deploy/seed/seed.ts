import { UserError } from '../../../constructs/user-error';
import type { VaultClient } from '../../clients/vault';
import { connectToVault } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import { shownKey } from '../../input/read-entries';
import type { Io } from '../../io';
import { reasons } from '../../operate/secrets/secret-status';
import { askedFields, generateValues, namedSecrets, type Outcome, outcomesOf } from '../../operate/secrets/secrets';
import { counted } from '../../text';
import { type Answers, askAnswers, listed, valuesFor } from './answers';
import { type Given, readGiven, type Sources } from './given';
import { replaceValues } from './replace';
import { type Missing, type Seedable, seedablesOf } from './seedables';

export interface SeedOptions {
  readonly secret?: readonly string[];
  /** Fields to replace, or true for those that get a value. */
  readonly replace?: readonly string[] | true;
  readonly dryRun?: boolean;
  /** Values from {@link readSeedInput}. @default - a person is asked, if there is one */
  readonly input?: readonly Given[] | undefined;
}

type Waiting = Seedable & Missing;

/** Writes the first values of secrets, or replaces values of one secret. */
export async function seed(
  context: EnvironmentContext,
  options: SeedOptions,
): Promise<{ readonly outcomes: readonly Outcome[] }> {
  const { stacks, io } = context;
  const environment = context.environment.name;
  const { secret: paths, input, replace, dryRun } = options;
  const only = onlySecret(options);
  const declared = seedablesOf(stacks);
  const seedables = namedSecrets(environment, declared, paths);
  const given = input && (await beforeWriting(() => givenFor(io, seedables, declared, input)));
  const { address, vault } = await connectToVault(context);
  io.info(`Reading the secrets of ${environment} from Vault at ${address}`);
  if (replace) {
    if (given?.size === 0) throw new UserError(`The input has no values for '${only}'. Nothing was written.`);
    const named = replace === true ? undefined : replace;
    return { outcomes: await replaceValues(io, vault, seedables[0]!, { named, given: given?.get(only!), dryRun }) };
  }
  const { waiting, settled } = await findWaiting(vault, seedables);
  const answers = given
    ? await beforeWriting(() => answersFor(waiting, given))
    : await askAnswers(io, io.isInteractive && !dryRun ? waiting : []);
  const outcomes = dryRun ? waiting.map((one) => planned(one, answers)) : await seedWaiting(vault, waiting, answers);
  const unused = `given values were not written. To replace a value: npx strongroom seed ${environment} --secret <path> --replace`;
  const hasUnused = ({ path, state }: Outcome) => {
    const { fields, beside } = waiting.find((one) => one.path === path) ?? {};
    if (beside) return Object.keys(answers.get(path) ?? {}).some((field) => !Object.hasOwn(fields!, field));
    return ['existed', 'deleted', 'destroyed', 'incomplete'].includes(state) && given?.has(path);
  };
  const explained = (one: Outcome) =>
    hasUnused(one) ? { ...one, ...reasons(one.reason, one.state === 'existed' ? unused : `Other ${unused}`) } : one;
  return { outcomes: [...settled, ...outcomes].map(explained) };
}

/** Reads the values for {@link seed}. Needs neither a project nor Vault. @returns undefined if no source is named */
export function readSeedInput(options: SeedOptions & Sources): Promise<readonly Given[] | undefined> {
  const only = onlySecret(options);
  return beforeWriting(() => readGiven(options, only));
}

function onlySecret({ secret: paths, replace }: SeedOptions): string | undefined {
  const only = paths?.length === 1 ? paths[0] : undefined;
  if (replace && !only) throw new UserError('--replace needs one --secret <mount>/<path>.');
  return only;
}

/** Adds to a mistake in the input that it had no effect. */
async function beforeWriting<Result>(work: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof UserError ? new UserError(`${error.message} Nothing was written.`) : error;
  }
}

/** The values for the selected secrets, by path. @throws UserError if there are values for an unknown secret. */
function givenFor(io: Io, selected: readonly Seedable[], declared: readonly Seedable[], input: readonly Given[]) {
  const [all, wanted] = [declared, selected].map((secrets) => new Set(secrets.map(({ path }) => path)));
  const unknown = input.find(({ path }) => !all!.has(path));
  if (unknown) throw new UserError(`${unknown.place}: no stack declares ${shownKey(unknown.path)}.`);
  const given = new Map(input.filter(({ path }) => wanted!.has(path)).map((one) => [one.path, one]));
  const others = input.length - given.size;
  if (others > 0) io.info(`Ignoring the values of ${counted(others, 'secret')} that --secret does not name`);
  return given;
}

/** Checks the values for the secrets that lack some. */
function answersFor(waiting: readonly Waiting[], given: ReadonlyMap<string, Given>): Answers {
  const answered = waiting.filter(({ path }) => given.has(path));
  return new Map(
    answered.map(({ path, fields, beside }) => [
      path,
      valuesFor(given.get(path)!, beside?.fields ?? fields, askedFields(fields)),
    ]),
  );
}

function planned({ path, fields, beside }: Waiting, answers: Answers) {
  const asked = askedFields(fields);
  const generated = Object.keys(fields).filter((field) => !asked.includes(field));
  const gets = answers.has(path) ? 'has values for' : 'asks for';
  const reason = `${path}: seed ${gets} ${listed(asked)}, and generates ${listed(generated)}${beside ? '. It keeps the other fields' : ''}`;
  return { path, state: 'no value', asked, generated, reason } as const;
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
      const found = await seedable.missing(vault);
      if ('state' in found) return found;
      waiting.push({ ...seedable, ...found });
      return { state: 'existed' } as const;
    },
  );
  return { waiting, settled: outcomes.filter(({ path }) => !waiting.some((one) => one.path === path)) };
}

/** Writes first values, and adds missing fields. Never replaces existing ones. */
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
      const { path, fields, beside } = one;
      const [names, asked] = [Object.keys(fields), askedFields(fields)];
      if (!given && asked.length > 0) {
        const reason =
          'only a person has the values. Enter them in a terminal, or use --from, --from-stdin or --value-file';
        if (!beside) return { state: 'skipped', ...reasons(reason, one.reason) };
        return { state: 'incomplete', missing: names, reason: `${path} lacks ${listed(names)}, and ${reason}` };
      }
      const entered = Object.fromEntries(asked.map((field) => [field, given![field]!]));
      const values = { ...(await generateValues(vault, fields, now)), ...entered };
      if (!beside) return { state: (await one.write(vault, values)) ? 'seeded' : 'existed', ...reasons(one.reason) };
      if (!(await beside.replace(values))) {
        return { state: 'failed', reason: `someone else has just changed ${path}. Run this command again` };
      }
      const age = `Its age starts again, although the other values are ${beside.ageDays} days old`;
      return {
        state: 'seeded',
        ...reasons(`${path} has the new fields ${listed(names)}`, Boolean(beside.ageDays) && age),
      };
    },
  );
}
