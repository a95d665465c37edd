import { policiesOf } from '../../../../checks/access/principals';
import { lint } from '../../../../constructs/vault/acl/lint';
import { parse } from '../../../../constructs/vault/acl/parse';
import { review } from '../../../../constructs/vault/acl/review';
import { mistakesOf } from '../../../../constructs/vault/policy-mistakes';

const rule = (path: string, capabilities: string, limits = '') =>
  `path "${path}" {\ncapabilities = ${JSON.stringify(capabilities.split(' '))}\n${limits}\n}\n`;
const policies = (texts: Record<string, string>) =>
  Object.entries(texts).map(([name, text]) => ({ name, rules: parse(text).rules }));
const messageOf = (id: string, texts: Record<string, string>) =>
  review(policies(texts)).find((finding) => finding.lint === id)?.message;
const admin = rule('*', 'create read update delete list sudo');
const separate = /Put the access into a separate policy, only for those who need it\.$/;

test.each(['default', 'team/default', 'policies/default.hcl'])(
  "Vault's own rules in %s are no finding beside a wide policy",
  (name) => {
    const token = [{ ...policiesOf([]).get('default')!, name }, ...policies({ admin })];
    expect(review(token)).toEqual([]);
    expect(lint(token).filter((finding) => finding.lint === 'shadowing-exact')).toEqual([]);
  },
);

test.each(['default', 'staff'])('a rule of %s that hides a wider policy is corrected in the wider one', (name) => {
  expect(messageOf('shadowing-exact', { [name]: rule('kv/a', 'read'), admin })).toContain(
    `copy the hidden rule to the path 'kv/a' in the policy admin. Do not widen ${name}:`,
  );
});

test.each<[string, Record<string, string>]>([
  ['shadowing-exact', { staff: rule('kv/*', 'read'), admin: rule('kv/*', 'update'), app: rule('kv/a', 'read') }],
  ['shadowing-exact', { app: rule('kv/a', 'read'), staff: rule('kv/*', 'read update') + rule('kv/a', 'read') }],
  ['shadowing-exact', { app: rule('kv/a', 'read'), default: rule('kv/*', 'read update') }],
  ['list-order', { staff: rule('kv/*', 'read'), admin: rule('kv/a/*', 'list') }],
  ['sudo-missing', { staff: rule('sys/audit', 'list'), admin: rule('sys/audit', 'read') }],
  ['create-without-update', { staff: rule('pki/issue/a', 'read'), admin: rule('pki/issue/a', 'create') }],
  ['list-on-data', { staff: rule('kv/data/*', 'read'), admin: rule('kv/data/*', 'list') }],
])('%s does not advise to widen one of several policies (%#)', (id, texts) => {
  expect(messageOf(id, texts)).toMatch(separate);
});

test.each([
  ['dead-rule', rule('kv/*', 'read'), rule('kv/+/*', 'deny')],
  ['narrowing-merge', rule('a', 'update'), rule('a', 'update', 'denied_parameters = { policies = [] }')],
  ['wrapping-impossible', rule('a', 'update', 'min_wrapping_ttl = 60'), rule('a', 'update', 'max_wrapping_ttl = 30')],
])('%s does not advise to remove a limit that others have', (id, app, staff) => {
  expect(messageOf(id, { app, staff })).toMatch(/Give this token one policy of its own instead of them\.$/);
  expect(messageOf(id, { default: app + staff })).toMatch(/Keep the stricter rule/);
});

test.each([
  ['shadowing-exact', rule('kv/*', 'update') + rule('kv/a', 'read')],
  ['list-order', rule('kv/*', 'read') + rule('kv/a/*', 'list')],
  ['dead-rule', rule('//kv/a', 'read')],
  ['inner-star', rule('auth/*/role/a', 'update')],
  ['inner-star', rule('kv/{{identity.entity.aliases.*.id}}', 'update')],
  ['template-unknown', rule('identity/entity/id/{{identity.id}}', 'update')],
  ['api-prefix', rule('v1/sys/*', 'update')],
  ['inner-plus', rule('kv/team-+/a', 'read')],
  ['create-without-update', rule('pki/issue/a', 'create')],
  ['no-such-operation', rule('transit/decrypt/a', 'read')],
  ['sudo-missing', rule('sys/audit', 'read')],
  ['list-on-data', rule('kv/data/*', 'list')],
  ['kv-without-data', rule('kv/data/a', 'read') + rule('kv/b/*', 'read')],
])('%s does not advise to widen default (%#)', (id, text) => {
  expect(messageOf(id, { default: text })).toMatch(separate);
  expect(messageOf(id, { app: text })).not.toMatch(separate);
});

test('a deny in default is corrected in place', () => {
  expect(messageOf('api-prefix', { default: rule('v1/sys/*', 'deny') })).toMatch(/Write 'sys\/\*'\.$/);
  expect(messageOf('list-order', { default: rule('kv/a/*', 'deny'), admin })).toMatch(/Deny 'kv\/a' as well\.$/);
});

test('the synthesis says who would get the capabilities that an exact path withholds', () => {
  const [staff] = policies({ staff: rule('kv/*', 'read update') + rule('kv/a', 'read') });
  expect(mistakesOf(staff!)[0]?.message).toContain('only if everyone with this policy should have them');
});
