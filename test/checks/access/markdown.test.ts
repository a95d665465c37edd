import { pageOf } from '../../../checks/access/markdown';
import { changesBetween } from '../../../checks/access/page-changes';
import { accessReport } from '../../../checks/access/report';
import { hcl, inside, kubernetesRole, type Rules } from './sample-stacks';

const page = (rules: Rules | string, role: object = {}) =>
  pageOf(
    accessReport('prod', [
      inside(
        { app: rules },
        kubernetesRole({ role_name: 'app', token_policies: ['app'], token_no_default_policy: true, ...role }),
      ),
    ]),
  );
const before = page({ 'kv/data/app/*': 'read', 'kv/data/other': 'deny' });
const change = (rules: Rules | string, role: object = {}) => changesBetween(before, page(rules, role), 'prod');

test('the same access has no difference', () => {
  expect(change({ 'kv/data/other': 'deny', 'kv/data/app/*': 'read' })).toEqual([]);
});

test('a difference names the principal, the path and the capabilities', () => {
  expect(change({ 'kv/data/app/*': 'update list', 'kv/data/other': 'read', 'kv/metadata/app': 'read' })).toEqual([
    'prod: `app` on `kv/data/app/*`: added list, update; removed read.',
    'prod: `app` on `kv/data/other`: added read; removed deny.',
    'prod: `app` on `kv/metadata/app`: added read.',
  ]);
});

test('the conditions and policies of a login are compared too', () => {
  const rules = { 'kv/data/app/*': 'read', 'kv/data/other': 'deny' };
  expect(change(rules, { audience: 'any', role_name: 'app' })).toEqual([
    'prod: `app` logs in at `auth/kubernetes/role/app`: added audience any; removed audience vault.',
  ]);
  expect(change(rules, { role_name: 'other' })).toEqual([
    'prod: `app` logs in at `auth/kubernetes/role/app`: removed policy `app`, audience vault.',
    'prod: `app` logs in at `auth/kubernetes/role/other`: added policy `app`, audience vault.',
  ]);
});

test('a new way to escalate privileges comes first', () => {
  expect(change({ 'kv/data/app/*': 'read', 'kv/data/other': 'deny', 'sys/policies/acl/*': 'update' })[0]).toBe(
    'prod: `app` can write policies, and so grant itself any access: added `sys/policies/acl/*`.',
  );
});

test('a new secret that an existing wildcard matches is a difference', () => {
  const [old, now] = [{}, { new: { 'kv/data/app/new': 'update' } }].map((more) =>
    pageOf(accessReport('prod', [inside({ app: { 'kv/data/app/*': 'read' }, ...more })])),
  );
  expect(changesBetween(old!, now!, 'prod')).toContain('prod: `app` on `kv/data/app/new`: added read.');
});

test('a removed limit is a difference', () => {
  const limited = (ttl: string) => `${hcl({ 'kv/b': 'read' })} path "kv/a" { capabilities = ["update"] ${ttl} }`;
  expect(changesBetween(page(limited('max_wrapping_ttl = 90')), page(limited('')), 'prod')).toEqual([
    'prod: `app` on `kv/a`: removed wrapped for at most 90 s.',
  ]);
});

test('a new principal is listed with all its access, and a removed one too', () => {
  const without = pageOf(accessReport('prod', []));
  const [first, ...others] = changesBetween(without, before, 'prod');
  expect(first).toBe('prod: `app`: added as a principal.');
  expect(others).toContain('prod: `app` on `kv/data/app/*`: added read.');
  expect(changesBetween(before, without, 'prod')[0]).toBe('prod: `app`: removed as a principal.');
});

test('of two logins at one role, a change of either is a difference', () => {
  const group = (...aliases: readonly string[]) =>
    pageOf(
      accessReport('prod', [
        inside(
          { app: { 'kv/a': 'read' } },
          {
            ...kubernetesRole({ role_name: 'people', token_policies: [] }),
            vault_identity_group: [{ name: 'team', policies: ['app'] }],
            vault_identity_group_alias: aliases.map((name) => ({
              name,
              mount_accessor: 'kubernetes',
              canonical_id: '${vault_identity_group.it0.id}',
            })),
          },
        ),
      ]),
    );
  expect(changesBetween(group('a', 'b'), group('c', 'b'), 'prod')).toEqual([
    'prod: `group team` logs in at `auth/kubernetes/role/people`: added alias c; removed alias a.',
  ]);
});

test('another text for the same access is reported', () => {
  expect(changesBetween(before.replace('# Access', '# All access'), before, 'prod')).toEqual([
    'prod: the access is the same, but its page has another text.',
  ]);
});
