import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { loadProject } from '../../synth/load-project';
import { facts, type Review } from '../plan/review';
import { hasChanges } from '../plan/words';

/**
 * Merges the reviews of several jobs, each of which has planned one environment.
 *
 * @param folder Folder with the output of `strongroom plan <environment> --json`, as `<environment>.json`.
 * @throws UserError if a job has written no review, or something else.
 */
export function readReviews(folder: string): Review {
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
  if (files.length === 0) throw new UserError(`There is no review in '${folder}'. See why the plans failed.`);
  // Pipelines apply in this order. Environments that a pull request adds come last.
  const known = loadProject().environments.map(({ name }) => `${name}.json`);
  const ordered = new Set([...known.filter((file) => files.includes(file)), ...files]);
  const reviews = [...ordered].map((file) => readReview(join(folder, file)));
  const merged = (kind: 'gains' | 'escalations' | 'lostAccess' | 'losses' | 'permissions' | 'consequences') =>
    facts(
      reviews
        .flatMap((review) => review[kind])
        .flatMap(({ subject, text, environments }) => environments.map((name) => [name, subject, text] as const)),
    );
  return {
    environments: reviews.flatMap(({ environments }) => environments),
    gains: merged('gains'),
    escalations: merged('escalations'),
    lostAccess: merged('lostAccess'),
    losses: merged('losses'),
    permissions: merged('permissions'),
    consequences: merged('consequences'),
    accessUnknown: reviews.flatMap(({ accessUnknown }) => accessUnknown),
    stacks: reviews.flatMap(({ stacks }) => stacks),
    saved: Object.assign({}, ...reviews.map(({ saved }) => saved)),
  };
}

const lists = [
  ...(['environments', 'gains', 'escalations', 'lostAccess', 'losses'] as const),
  ...(['permissions', 'consequences', 'accessUnknown', 'stacks'] as const),
];

function readReview(file: string): Review {
  try {
    const review = JSON.parse(readFileSync(file, 'utf8'));
    if (lists.every((list) => Array.isArray(review[list]))) return review;
  } catch {
    // Refused below.
  }
  throw new UserError(`${file} is not the output of plan --json. See why the plan failed.`);
}

/** Environments in which an apply would do something. */
export function changedEnvironments({ environments, stacks }: Review): readonly string[] {
  return environments.filter((name) =>
    stacks.some((stack) => stack.environment === name && (hasChanges(stack) || stack.afterWave !== undefined)),
  );
}
