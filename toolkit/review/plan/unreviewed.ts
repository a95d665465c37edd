import { isDeepStrictEqual } from 'node:util';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { changedAttributes } from './changed-resource';

/**
 * Returns the part of a new plan that nobody has reviewed. After an interrupted apply, the new plan has fewer changes than the reviewed one,
 * and more values are known.
 */
export function unreviewed(now: Plan, reviewed: Plan): Plan {
  const known = new Map(reviewed.resource_changes?.map((one) => [one.address, one]));
  const changes = now.resource_changes?.filter((one) => {
    const { actions } = one.change;
    return actions.join() !== 'no-op' && actions.join() !== 'read' && !isSame(one, known.get(one.address));
  });
  return { resource_changes: changes ?? [] };
}

function isSame(now: ResourceChange, reviewed: ResourceChange | undefined): boolean {
  if (!reviewed) return false;
  const [{ change }, { change: old }] = [now, reviewed];
  // Terraform replaces a resource whose creation failed.
  const again = now.action_reason === 'replace_because_tainted' && old.actions.join() === 'create';
  if (!again && change.actions.join() !== old.actions.join()) return false;
  // A value that a new resource no longer gets is not among its changed attributes.
  if (
    change.actions.includes('create') &&
    !isExpected([change.after, change.after_unknown], [old.after, old.after_unknown])
  )
    return false;
  return changedAttributes(now).every(
    (name) =>
      (again || isDeepStrictEqual(change.before?.[name], old.before?.[name])) &&
      isExpected([change.after?.[name], change.after_unknown[name]], [old.after?.[name], old.after_unknown[name]]),
  );
}

/** A value with Terraform's marks: `true` in the place of each part that is known after the apply. */
type Marked = readonly [value: unknown, unknown: unknown];

/** Whether a value is the reviewed one, where that was known. */
function isExpected([now, nowUnknown]: Marked, [reviewed, unknown]: Marked): boolean {
  if (unknown === true) return true;
  if (nowUnknown === true) return false;
  if (!isComposite(now) || !isComposite(reviewed)) return isDeepStrictEqual(now ?? null, reviewed ?? null);
  const part = (marks: unknown, key: string) => (isComposite(marks) ? marks[key] : undefined);
  const keys = new Set([now, nowUnknown, reviewed].flatMap((one) => (isComposite(one) ? Object.keys(one) : [])));
  return [...keys].every((key) => isExpected([now[key], part(nowUnknown, key)], [reviewed[key], part(unknown, key)]));
}

function isComposite(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
