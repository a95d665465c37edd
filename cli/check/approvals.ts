import type { Loss } from '../../checks/addresses';
import { suggestion } from '../../constructs/suggestion';
import { UserError } from '../../constructs/user-error';

/** What `--approve` takes for a loss: the environment or the stack if all of it is gone, else the construct path. */
export function approvalOf(loss: Loss): string {
  return { environment: loss.environment, stack: loss.stack, resource: loss.path }[loss.missing];
}

/**
 * Returns the losses that nobody has approved. A stack or an environment that still exists cannot be approved as a whole.
 *
 * @throws UserError if an approval matches no loss.
 */
export function unapproved(losses: readonly Loss[], approvals: readonly string[]): readonly Loss[] {
  const names = [...new Set(losses.map(approvalOf))];
  const unknown = approvals.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const advice = names.length > 0 ? suggestion(unknown, names) : 'Leave it out.';
    throw new UserError(`--approve: '${unknown}' does not lose an address. ${advice}`);
  }
  return losses.filter((loss) => !approvals.includes(approvalOf(loss)));
}
