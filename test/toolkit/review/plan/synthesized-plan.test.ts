import { synthesizedPlan } from '../../../../toolkit/review/plan/synthesized-plan';
import { stackOf } from '../../../checks/guardrails/findings';

const withMount = (id: string, more = {}) =>
  stackOf({ resource: { vault_mount: { [id]: { path: 'shop' } } }, ...more });
const actions = (more: object) =>
  synthesizedPlan(withMount('old'), withMount('new', more)).resource_changes.flatMap(({ change }) => change.actions);

test('a resource with another address is deleted and created, unless a moved block names it', () => {
  expect(actions({})).toEqual(['delete', 'create']);
  expect(actions({ moved: [{ from: 'vault_mount.old', to: 'vault_mount.new' }] })).toEqual(['no-op']);
});
