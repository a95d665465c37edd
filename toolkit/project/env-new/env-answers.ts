import { z } from 'zod';
import { type Answers, costCentreOf, newEnvironment, proposals } from '../../../config/new-environment';
import type { Project } from '../../../config/project';
import { mistakesIn } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { answersTo } from '../../input/questions';
import { mistakeAt, readEntries } from '../../input/read-entries';
import { MiB, readFileInput, textOf } from '../../input/read-input';
import type { Io } from '../../io';
import { camelCase } from '../source-text';
import { refuseName } from './env-files';

/** Answers that only an option gives. */
const unasked = ['threshold', 'recoveryRegion'] as const;

const questions: Readonly<Record<Exclude<keyof Answers, (typeof unasked)[number]>, string>> = {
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

/**
 * Asks for the answers that are not given. Without a terminal, the proposals are used.
 *
 * @throws UserError if a given answer is not valid, or if one without a proposal is missing.
 */
export async function completed(io: Io, given: Partial<Answers>, project: Project): Promise<Answers> {
  const proposed = proposals(project.environments);
  const check = (answers: Partial<Answers>) => {
    const { name } = newEnvironment(withStandIns(answers, proposed), project).environment;
    refuseName(name, project.root);
  };
  const costCentre = costCentreOf(project.environments)?.value;
  const known = { ...(costCentre && { costCentre }), ...given };
  const missing = (field: keyof Answers) =>
    `${field}: is missing. Give it as ${field === 'name' ? 'the argument' : `--${optionOf(field)}`}, or run this in a terminal, which asks for it.`;
  return (await answersTo<keyof Answers>(io, { questions, proposed, check, missing }, known)) as Answers;
}

/** Adds valid answers to the questions that have none yet, so that each answer can be checked alone. */
function withStandIns(answers: Partial<Answers>, proposed: Partial<Answers>): Answers {
  const holders = Math.min(Math.max(Number(answers.threshold) + 1 || 0, 5), 30);
  return {
    ...{ name: 'unnamed', account: '000000000000', cidr: '10.0.0.0/16' },
    ...{ size: 'small', logins: 'sso', alerts: 'none', costCentre: 'none' },
    ...proposed,
    region: answers.recoveryRegion === 'us-east-1' ? 'us-east-2' : 'us-east-1',
    holders: Array.from({ length: holders }, (_, index) => `holder-${index}`).join(),
    ...answers,
  };
}

const optionOf = (field: string) => field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/**
 * Reads answers from YAML, by the names of the options.
 *
 * @throws UserError with a line for each mistake.
 */
export function answersIn(file: string): Partial<Answers> {
  const fields = [...Object.keys(questions), ...unasked].map((field) => [optionOf(field), z.string().optional()]);
  const answers = yamlIn(file);
  const mistakes = mistakesIn(z.strictObject(Object.fromEntries(fields)), answers);
  if (mistakes.length > 0) throw new UserError(mistakes.map((mistake) => `${file}: ${mistake}`).join('\n'));
  return Object.fromEntries(Object.entries(answers as object).map(([option, value]) => [camelCase(option), value]));
}

/** Every value is a text, so that an account ID keeps its zeros. */
function yamlIn(file: string): unknown {
  const input = readFileInput(file, { bytes: MiB, of: 'answers' });
  const entries = readEntries(input.name, textOf(input));
  const empty = entries.find(({ value }) => value === '');
  if (!empty) return Object.fromEntries(entries.map(({ key, value }) => [key, typeof value === 'string' ? value : {}]));
  throw mistakeAt(input.name, empty.line, `'${empty.key}' has no value. Put a value that begins with # in quotes.`);
}
