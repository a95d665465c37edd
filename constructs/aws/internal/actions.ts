import { matches } from '../policy';

/** Whether the `Action` or `NotAction` of a statement lists an action. IAM ignores the case of actions. */
export function listsAction(patterns: string | readonly string[], action: string): boolean {
  return [patterns].flat().some((pattern) => matches(pattern.toLowerCase(), action.toLowerCase()));
}
