import type { Plan, ResourceChange } from '../../../../toolkit/clients/terraform';
import { unreviewed } from '../../../../toolkit/review/plan/unreviewed';

const change = (address: string, change: Partial<ResourceChange['change']>, action_reason = ''): ResourceChange => ({
  ...{ address, type: 'aws_vpc', action_reason },
  change: { actions: ['update'], before: {}, after: {}, after_unknown: {}, ...change },
});
const create = (name: string, after: object, after_unknown = {}) =>
  change(name, { actions: ['create'], before: null, after: { ...after }, after_unknown });
const plan = (...resource_changes: readonly ResourceChange[]): Plan => ({ resource_changes });
const names = (now: Plan, reviewed: Plan) => unreviewed(now, reviewed).resource_changes!.map(({ address }) => address);

test('what is left after an interrupted apply was reviewed, also if more values are known', () => {
  const rule = (group: string) => ({ rules: [{ port: 443, group }] });
  const reviewed = plan(
    create('group', {}, { id: true }),
    create('rule', { rules: [{ port: 443 }] }, { rules: [{ group: true }] }),
  );
  expect(names(plan(create('rule', rule('sg-1'))), reviewed)).toEqual([]);
  expect(names(plan(create('rule', { rules: [{ port: 22, group: 'sg-1' }] })), reviewed)).toEqual(['rule']);
});

test('a resource whose creation failed is created again', () => {
  const again = change(
    'vpc',
    { actions: ['delete', 'create'], before: { id: 'vpc-1' }, after: {} },
    'replace_because_tainted',
  );
  expect(names(plan(again), plan(create('vpc', {}, { id: true })))).toEqual([]);
  expect(names(plan(again), plan(change('vpc', {})))).toEqual(['vpc']);
});

test.each([
  ['another value', { before: { size: 1 }, after: { size: 3 } }],
  ['another value before', { before: { size: 0 }, after: { size: 2 } }],
  ['another attribute', { before: { size: 1, name: 'a' }, after: { size: 2, name: 'b' } }],
  ['another action', { actions: ['delete'], before: { size: 1 }, after: null }],
])('%s was not reviewed', (_, now) => {
  const reviewed = plan(change('vpc', { before: { size: 1, name: 'a' }, after: { size: 2, name: 'a' } }));
  expect(names(plan(change('vpc', now)), reviewed)).toEqual(['vpc']);
  expect(names(reviewed, reviewed)).toEqual([]);
});

test.each([
  ['a known value that becomes unknown', { key: 'a' }, {}, { key: true }],
  ['an unset value that becomes unknown', { key: null }, {}, { key: true }],
  ['a new entry with an unknown value', { tags: {} }, { tags: {} }, { tags: { owner: true } }],
  ['a value that is no longer set', { key: 'a' }, { key: null }, {}],
  ['a block that is no longer set', { rule: { to: { port: 443 } } }, { rule: { to: null } }, {}],
  ['a new block', { rule: null }, { rule: { port: 22 } }, {}],
  ['a longer list', { ports: [443] }, { ports: [443, 22] }, {}],
  ['a shorter list', { ports: [443, 22] }, { ports: [443] }, {}],
])('in a new resource, %s was not reviewed', (_, reviewed, now, unknown) => {
  expect(names(plan(create('vpc', now, unknown)), plan(create('vpc', reviewed)))).toEqual(['vpc']);
});

test('a resource that the reviewed plan lacks needs a review, unless it is unchanged or only read', () => {
  const all = ['no-op', 'read', 'create', 'update', 'delete'].map((action) => change(action, { actions: [action] }));
  expect(names(plan(...all), {})).toEqual(['create', 'update', 'delete']);
});

test.each(['create', 'update'])('a replacement was not reviewed as %s with the same values', (action) => {
  expect(
    names(plan(change('vpc', { actions: ['delete', 'create'] })), plan(change('vpc', { actions: [action] }))),
  ).toEqual(['vpc']);
});

test('the rest of an update was reviewed, whatever the attributes are that it keeps', () => {
  const update = (version: number) =>
    plan(change('vpc', { before: { size: 1, version }, after: { size: 2, version } }));
  expect(names(update(2), update(1))).toEqual([]);
});
