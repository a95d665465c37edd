import { accessChange } from '../../../checks/access/gains';
import { inside, kubernetesRole, type Rules } from './sample-stacks';

const role = (...policies: readonly string[]) =>
  kubernetesRole({ role_name: 'app', token_policies: policies, bound_service_account_names: ['app'] });
const app = (rules: Rules, policies = ['app']) => [
  inside({ app: rules, extra: { 'kv/data/b': 'read' } }, role(...policies)),
];
const change = (before: Rules, now: Rules) => accessChange(app(before), app(now));

test('nothing changes between equal stacks', () => {
  expect(change({ 'kv/data/a': 'read' }, { 'kv/data/a': 'read' })).toEqual({
    gains: [],
    escalations: [],
    losses: [],
    gone: [],
  });
});

test.each<[string, Rules, Rules, readonly string[]]>([
  [
    'a new path',
    { 'kv/data/a': 'read' },
    { 'kv/data/a': 'read', 'kv/data/c': 'read list' },
    ['read, list on kv/data/c'],
  ],
  ['a new capability', { 'kv/data/a': 'read' }, { 'kv/data/a': 'read update' }, ['update on kv/data/a']],
  ['a wider path', { 'kv/data/a': 'read' }, { 'kv/data/*': 'read' }, ['read on kv/data/*']],
  ['the end of a deny', { 'kv/data/*': 'read', 'kv/data/a': 'deny' }, { 'kv/data/*': 'read' }, ['read on kv/data/a']],
  ['sudo', { 'sys/raw/a': 'read' }, { 'sys/raw/a': 'read sudo' }, ['sudo on sys/raw/a']],
])('%s is a gain', (_, before, now, gains) => {
  expect(change(before, now).gains).toEqual(gains.map((access) => ({ who: 'app', access })));
});

test('what a wider rule already allows, or a rule that goes, is not a gain', () => {
  expect(change({ 'kv/data/*': 'read' }, { 'kv/data/*': 'read', 'kv/data/a': 'read' }).gains).toEqual([]);
  expect(change({ 'kv/data/a': 'read update' }, { 'kv/data/a': 'read' }).gains).toEqual([]);
});

test('a limit that goes is a gain', () => {
  const policy = (limit: string) => [
    inside({ app: `path "kv/data/a" { capabilities = ["read"] ${limit} }` }, role('app')),
  ];
  expect(accessChange(policy('max_wrapping_ttl = "90s"'), policy('')).gains).toEqual([
    { who: 'app', access: 'read on kv/data/a with other limits' },
  ]);
});

test('a workload with one more policy gains what that policy allows, and nothing else', () => {
  const rules = { 'kv/data/a': 'read' };
  const { gains, gone } = accessChange(app(rules), app(rules, ['app', 'extra']));
  expect(gains).toEqual([{ who: 'app + extra', access: 'read on kv/data/b' }]);
  expect(gone).toEqual([]);
});

test('whoever can write policies now, can now escalate privileges', () => {
  const { escalations } = change({ 'kv/data/a': 'read' }, { 'sys/policies/acl/*': 'update' });
  expect(escalations).toEqual([{ who: 'app', access: 'write policies, and so grant itself any access' }]);
});

test('a new login with the same policy is a gain', () => {
  const policies = { app: { 'kv/data/a': 'read' } };
  const logins = (...names: readonly string[]) => [
    inside(policies, kubernetesRole({ role_name: 'app', token_policies: ['app'], bound_service_account_names: names })),
  ];
  const { gains } = accessChange(logins('app'), logins('app', 'other'));
  expect(gains).toEqual([
    { who: 'app', access: expect.stringMatching(/^a login at auth\/kubernetes\/role\/app.*app or other/) },
  ]);
});

test('a workload that can no longer log in is gone', () => {
  const { gains, gone } = accessChange(app({ 'kv/data/a': 'read' }), [inside({ extra: { 'kv/data/b': 'read' } })]);
  expect([gains, gone]).toEqual([[], ['app']]);
});
