import type { Refusal } from '../../../checks/changes/refusal';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';

/**
 * Returns the refusals that nobody has approved. A stack or an environment that still exists cannot be approved as a whole.
 *
 * @throws UserError if an approval matches no refusal.
 */
export function unapproved(refusals: readonly Refusal[], approvals: readonly string[]): readonly Refusal[] {
  const names = [...new Set(refusals.map(({ at }) => at))];
  const unknown = approvals.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const advice = names.length > 0 ? suggestion(unknown, names) : 'Leave it out.';
    throw new UserError(`--approve: no change of '${unknown}' is refused. ${advice}`);
  }
  return refusals.filter(({ at }) => !approvals.includes(at));
}
