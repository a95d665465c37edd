import { code } from '../../../checks/markdown-text';
import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import type { Context } from '../../context';
import { COMMENT_BYTES, comment, commentMarker } from '../../review/plan/comment';
import { headline } from '../../review/plan/words';
import { codeHost, writeComment, writeIssue } from './code-host';
import { changedEnvironments, isComplete, type Reviews, readReviews } from './reviews';

/** GitHub's limit for the summary of a step, without the line end that follows it. */
const SUMMARY_BYTES = 1024 * 1024 - 1;

/** A comment without room for the review names this many stacks that are not applied. */
const NAMED_STACKS = 500;

/** Returns the merged reviews as Markdown, for the summary of a run. */
export function summaryOf(reviews: Reviews): string {
  return markdown(reviews, SUMMARY_BYTES);
}

export async function commentOnPullRequest({ project, identity }: Context, folder: string): Promise<void> {
  const reviews = readReviews(project, folder);
  await writeComment(codeHost(identity), post(reviews));
  requireAny(reviews, folder);
}

/** Keeps one issue open while an environment differs from the program, or cannot be planned. */
export async function reportDrift({ project, identity }: Context, folder: string): Promise<void> {
  const reviews = readReviews(project, folder);
  const { environments, notApplied = [] } = reviews.review;
  const differing = [...changedEnvironments(reviews.review), ...notApplied.map(({ environment }) => environment)];
  const names = environments.filter((name) => differing.includes(name));
  const title = names.length > 0 ? `${names.join(', ')}: not as main says` : 'Not all environments can be planned';
  await writeIssue(codeHost(identity), title, post(reviews), names.length > 0 || heldBack(reviews).length > 0);
  requireAny(reviews, folder);
}

/** The first environment without a complete review, and all after it: a change must pass the earlier environments first. */
function heldBack(reviews: Reviews): readonly string[] {
  const first = reviews.order.findIndex((name) => !isComplete(reviews, name));
  return first < 0 ? [] : reviews.order.slice(first);
}

/** A job that applies. `approval` is its environment on GitHub, if that has another name. */
interface ToApply {
  readonly environment: string;
  readonly digest: string | undefined;
  readonly approval?: string;
}

/** The environments to apply, with the digests of their saved plans. */
export function toApply(project: Project, reviews: Reviews): readonly ToApply[] {
  const { order, review } = reviews;
  const ready = order.slice(0, order.length - heldBack(reviews).length);
  const changed = changedEnvironments(review);
  // Also the unchanged ones before a changed one: their last apply may have failed its verification.
  return ready.slice(0, ready.findLastIndex((name) => changed.includes(name)) + 1).map((environment) => {
    const approval = project.environments.find(({ name }) => name === environment)?.logins.github?.applyEnvironment;
    return {
      environment,
      digest: review.saved?.[environment],
      ...(approval && approval !== environment && { approval }),
    };
  });
}

/** Text of a comment or an issue. If the decisions do not fit, it says so: otherwise the text of an earlier commit would stay. */
function post(reviews: Reviews): string {
  try {
    return markdown(reviews, COMMENT_BYTES);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const tooLong =
      'The review is too long for this place. Read it in the summary of the run, or in the log of its last job.';
    const names = (reviews.review.notApplied ?? []).map(({ name }) => code(name));
    const more = names.length > NAMED_STACKS ? `, and ${names.length - NAMED_STACKS} more` : '';
    const notApplied = names.length > 0 ? [`Not applied: ${names.slice(0, NAMED_STACKS).join(', ')}${more}.`] : [];
    return [commentMarker, ...warnings(reviews), `### ${headline(reviews.review)}`, ...notApplied, tooLong].join(
      '\n\n',
    );
  }
}

function markdown(reviews: Reviews, bytes: number): string {
  const head = [commentMarker, ...warnings(reviews)].join('\n\n');
  if (reviews.review.environments.length === 0) return head;
  return head + comment(reviews.review, bytes - Buffer.byteLength(head)).slice(commentMarker.length);
}

function warnings(reviews: Reviews): readonly string[] {
  const { missing, review } = reviews;
  const list = (names: readonly string[]) => names.map(code).join(', ');
  const waiting = heldBack(reviews).filter((name) => review.saved?.[name] && isComplete(reviews, name));
  return [
    ...(missing.length > 0
      ? [
          `### The review of ${list(missing)} is missing`,
          'The changes there are unknown. See why the job that plans them failed. ' +
            'If an environment is not deployed yet, name the others in the variable `STRONGROOM_ENVIRONMENTS`.',
        ]
      : []),
    ...(missing.length > 0 && review.environments.length > 0
      ? [`The rest is about ${list(review.environments)} only.`]
      : []),
    ...(waiting.length > 0
      ? [`> This run does not apply ${list(waiting)}, because an earlier environment could not be planned.`]
      : []),
  ];
}

/** @throws UserError if no job has written a review. */
export function requireAny({ review }: Reviews, folder: string): void {
  if (review.environments.length === 0)
    throw new UserError(`There is no review in '${folder}'. See why the plans failed.`);
}
