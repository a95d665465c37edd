import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Project } from '../../../config/project';
import { facts, type Review } from '../../review/plan/review';
import { hasChanges } from '../../review/plan/words';
import { chosenEnvironments, lastingEnvironments } from './environments';

/** What the jobs of a pipeline have planned. */
export interface Reviews {
  /** The reviews that exist, merged. */
  readonly review: Review;
  /** Environments whose job has written no review, or something else. */
  readonly missing: readonly string[];
  /** All environments, in the order in which pipelines apply them. */
  readonly order: readonly string[];
}

/**
 * Reads the reviews of several jobs, each of which has planned one environment.
 *
 * @param folder Folder with the output of `strongroom plan <environment> --json`, as `<environment>.json`.
 */
export function readReviews(project: Project, folder: string): Reviews {
  const written = readdirSync(folder).flatMap((file) => (file.endsWith('.json') ? basename(file, '.json') : []));
  const chosen = chosenEnvironments();
  const names = [...(chosen.length > 0 ? chosen : lastingEnvironments(project)), ...written];
  // Environments that a pull request adds come last.
  const known = project.environments.map(({ name }) => name);
  const files = [...new Set([...known.filter((name) => names.includes(name)), ...names])].map((name) => ({
    name,
    review: readReview(join(folder, `${name}.json`)),
  }));
  const review = merge(files.flatMap(({ review }) => review ?? []));
  const order = [...new Set(files.flatMap(({ name, review }) => review?.environments ?? name))];
  return { review, order, missing: order.filter((name) => !review.environments.includes(name)) };
}

/** Whether all stacks of an environment were planned, and the changes of access are known. */
export function isComplete({ review, missing }: Reviews, name: string): boolean {
  const failed = review.stacks.some(({ environment, problem }) => environment === name && problem !== undefined);
  return !failed && !missing.includes(name) && !review.accessUnknown.includes(name);
}

type FactKind = 'gains' | 'escalations' | 'lostAccess' | 'losses' | 'permissions' | 'notAnalysed' | 'consequences';

function merge(reviews: readonly Review[]): Review {
  const merged = (kind: FactKind) =>
    facts(
      reviews
        .flatMap((review) => review[kind] ?? [])
        .flatMap(({ subject, text, environments }) => environments.map((name) => [name, subject, text] as const)),
    );
  return {
    environments: reviews.flatMap(({ environments }) => environments),
    gains: merged('gains'),
    escalations: merged('escalations'),
    lostAccess: merged('lostAccess'),
    losses: merged('losses'),
    permissions: merged('permissions'),
    notAnalysed: merged('notAnalysed'),
    consequences: merged('consequences'),
    accessUnknown: reviews.flatMap(({ accessUnknown }) => accessUnknown),
    stacks: reviews.flatMap(({ stacks }) => stacks),
    leftOut: reviews.flatMap(({ leftOut = [] }) => leftOut),
    notApplied: reviews.flatMap(({ notApplied = [] }) => notApplied),
    saved: Object.assign({}, ...reviews.map(({ saved }) => saved)),
  };
}

const lists = [
  ...(['environments', 'gains', 'escalations', 'lostAccess', 'losses'] as const),
  ...(['permissions', 'consequences', 'accessUnknown', 'stacks'] as const),
];

function readReview(file: string): Review | undefined {
  try {
    const review = JSON.parse(readFileSync(file, 'utf8'));
    return lists.every((list) => Array.isArray(review[list])) && review.environments.length > 0 ? review : undefined;
  } catch {
    return undefined;
  }
}

/** Environments in which an apply would do something. */
export function changedEnvironments({ environments, stacks }: Review): readonly string[] {
  return environments.filter((name) =>
    stacks.some((stack) => stack.environment === name && (hasChanges(stack) || stack.afterWave !== undefined)),
  );
}
