import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { z } from 'zod';
import { pageOf } from '../checks/access/markdown';
import { accessReport } from '../checks/access/report';
import { checkStacks, findingText } from '../checks/guardrails/check';
import type { Environment } from '../config/environment';
import { type Answers, newEnvironment, proposals } from '../config/new-environment';
import { placeholdersIn } from '../config/placeholders';
import type { Project } from '../config/project';
import { CONSEQUENCES } from '../config/schema/sharing';
import { mistakesIn } from '../constructs/explain';
import { UserError } from '../constructs/user-error';
import { loadProject } from '../synth/load-project';
import { synthesize } from '../synth/synthesize';
import { counted } from './output';
import { ask } from './prompt';
import { answersTo } from './questions';
import { camelCase, environmentSource, isFreeIdentifier, withImport, withItem } from './source-text';

export const questions: Readonly<Record<keyof Answers, string>> = {
  name: 'Name of the environment, such as qa',
  account: 'AWS account ID',
  region: 'Region',
  cidr: 'Address range of the VPC',
  size: 'Size: small, medium or production',
  logins: 'Logins of people: sso (single sign-on) or iam (IAM roles)',
  holders: 'Holders of recovery shares, as ann=<OpenPGP fingerprint>,ben=…, or their names only for now',
  alerts: 'Slack channel for alerts, or none',
  costCentre: 'Cost centre, for the tags of AWS resources',
};

/** Valid answers for the questions that have none yet, so that each answer can be checked alone. */
const unanswered: Answers = {
  ...{
    name: 'unnamed',
    account: '000000000000',
    region: 'us-east-1',
    cidr: '10.0.0.0/16',
    size: 'small',
    logins: 'sso',
  },
  holders: [1, 2, 3, 4, 5].map((digit) => `holder-${digit}=${`0${digit}`.repeat(20)}`).join(),
  alerts: 'none',
  costCentre: 'none',
};

interface EnvNewOptions extends Partial<Answers> {
  /** File with answers. Options replace them. */
  readonly from?: string;
  readonly yes?: boolean;
}

/** Writes the files of a new environment. Nothing is written before all answers are valid and the stacks have no findings. */
export async function createEnvironment(
  name: string | undefined,
  { from, yes, ...options }: EnvNewOptions,
): Promise<void> {
  const project = loadProject();
  const given = { ...(from !== undefined && answersIn(from)), ...options, ...(name !== undefined && { name }) };
  const answers = await completed(given, project, process.stdin.isTTY ? ask : undefined);
  const { environment } = newEnvironment(answers, project);
  if (!yes) await confirmSharing(environment);
  const files = filesOf(answers, project);
  writeAll(files);
  console.log(`Wrote ${[...files.keys()].join(', ')}. The stacks have no findings.`);
  const examples = placeholdersIn(environment, loadProject().organization).length;
  const left = `${counted(examples, 'example value')} left. To list them: npx strongroom preflight ${answers.name}`;
  if (examples > 0) console.log(left);
  console.log('\nCommit the files. Then run:');
  for (const command of ['preflight', 'bootstrap', 'apply']) console.log(`  npx strongroom ${command} ${answers.name}`);
}

/** @throws UserError if other environments have the same account or holders, and the user does not confirm it. */
async function confirmSharing({ name, sharesWith }: Environment): Promise<void> {
  const shared = Object.entries(sharesWith).flatMap(([other, kinds]) =>
    kinds.map((what) => `${what}: also in use by '${other}'. ${CONSEQUENCES[what]}`),
  );
  if (shared.length === 0) return;
  const text = shared.join('\n');
  if (!process.stdin.isTTY) throw new UserError(`${text}\nUse others, or confirm it with --yes.`);
  const answer = await ask(`${text}\nType ${name} to confirm: `);
  if (answer !== name) throw new UserError('Nothing was written, because you did not confirm.');
}

/**
 * Reads answers from YAML, by the names of the options.
 *
 * @throws UserError with a line for each mistake.
 */
function answersIn(file: string): Partial<Answers> {
  const optionOf = (field: string) => (field === 'costCentre' ? 'cost-centre' : field);
  const fields = Object.keys(questions).map((field) => [optionOf(field), z.string().optional()]);
  const answers = yamlIn(file);
  const mistakes = mistakesIn(z.strictObject(Object.fromEntries(fields)), answers);
  if (mistakes.length > 0) throw new UserError(mistakes.map((mistake) => `${file}: ${mistake}`).join('\n'));
  const { 'cost-centre': costCentre, ...others } = answers as Record<string, string>;
  return { ...others, ...(costCentre !== undefined && { costCentre }) };
}

/** Every value is a text, so that an account ID keeps its zeros. */
function yamlIn(file: string) {
  try {
    return load(readFileSync(file, 'utf8'), { schema: FAILSAFE_SCHEMA });
  } catch (error) {
    throw new UserError(`${file} is not valid YAML: ${(error as Error).message.split('\n', 1)[0]}`);
  }
}

/**
 * Asks for the answers that are not given.
 *
 * @param question Asks a person. @default - the proposals are used
 * @throws UserError if a given answer is not valid, or if one without a proposal is missing.
 */
export async function completed(
  given: Partial<Answers>,
  project: Project,
  question?: (text: string) => Promise<string>,
): Promise<Answers> {
  const proposed = proposals(project.environments);
  const check = (answers: Partial<Answers>) => {
    const { name } = newEnvironment({ ...unanswered, ...proposed, ...answers }, project).environment;
    refuseName(name);
  };
  const known = { ...(proposed.costCentre && { costCentre: proposed.costCentre }), ...given };
  return (await answersTo({ questions, proposed, check, missing }, known, question)) as Answers;
}

function missing(field: keyof Answers): string {
  const option = field === 'name' ? 'as the argument' : `as --${field === 'costCentre' ? 'cost-centre' : field}`;
  return `${field}: is missing. Give it ${option}, or run this in a terminal, which asks for it.`;
}

/** The environment is a file and a constant of this name. */
function refuseName(name: string): void {
  const constant = camelCase(name);
  if (!isFreeIdentifier(constant) || new RegExp(`\\b${constant}\\b`).test(readFileSync(indexFile, 'utf8'))) {
    throw new UserError(`name: '${name}' has another meaning in ${indexFile} or in TypeScript. Use another name.`);
  }
  const taken = [join('environments', name), join('environments', `${name}.ts`)].find((path) => existsSync(path));
  if (taken) throw new UserError(`name: '${name}' is not free, because ${taken} exists. Use another name.`);
}

const indexFile = 'environments/index.ts';

/**
 * Returns the content of each file to write, by path.
 *
 * @throws UserError if a guardrail has a finding.
 */
export function filesOf(answers: Answers, project: Project): ReadonlyMap<string, string> {
  const { input, environment } = newEnvironment(answers, project);
  const { name } = environment;
  const { stacks } = synthesize({ project, environments: [...project.environments, environment], environment: name });
  const { findings } = checkStacks(stacks, project);
  if (findings.length > 0) throw new UserError(findings.map(findingText).join('\n'));
  const file = `environments/${name}.ts`;
  return new Map([
    [file, environmentSource(input)],
    [`docs/access/${name}.md`, pageOf(accessReport(name, stacks))],
    [indexFile, withEnvironment(readFileSync(indexFile, 'utf8'), name)],
  ]);
}

/** Adds an import, in alphabetical order, and an item at the end of the list. */
function withEnvironment(index: string, name: string): string {
  const imported = withImport(index, camelCase(name), name);
  const listed = withItem(imported, /^const all = \[/m, camelCase(name));
  if (listed !== undefined) return listed;
  throw new UserError(`${indexFile}: there is no list 'const all = [...]'. Restore it, so that ${name} can be added.`);
}

/** Writes all files or none. The list of environments is the last one. */
function writeAll(files: ReadonlyMap<string, string>): void {
  const created: string[] = [];
  try {
    for (const [file, text] of files) {
      mkdirSync(dirname(file), { recursive: true });
      if (!existsSync(file)) created.push(file);
      writeFileSync(file, text);
    }
  } catch (error) {
    for (const file of created) rmSync(file, { force: true });
    throw new UserError(
      `Cannot write the environment (${(error as NodeJS.ErrnoException).code}). Nothing was changed.`,
    );
  }
}
