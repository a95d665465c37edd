import { lint } from '../../../../constructs/vault/acl/lint';
import { parse } from '../../../../constructs/vault/acl/parse';

const lintOf = (policies: Readonly<Record<string, string>>) =>
  lint(Object.entries(policies).map(([name, text]) => ({ name, rules: parse(text).rules })));
const lintsIn = (text: string) => lintOf({ team: text }).map((finding) => [finding.lint, finding.path]);
const rule = (path: string, capabilities: string, more = '') =>
  `path "${path}" { capabilities = [${capabilities
    .split(' ')
    .map((name) => `"${name}"`)
    .join(',')}] ${more} }\n`;

test.each<[string, string, [string, string?][]]>([
  ['a star within a path', rule('secret/*/x', 'read'), [['inner-star', 'secret/*/x']]],
  ['two stars at the end', rule('secret/**', 'read'), [['inner-star', 'secret/**']]],
  [
    'a deny that a rule with a later wildcard overrides',
    rule('secret/+/x', 'deny') + rule('secret/a/*', 'read'),
    [['shadowed-deny', 'secret/+/x']],
  ],
  [
    'a deny that a narrower rule overrides',
    rule('secret/*', 'deny') + rule('secret/data/a', 'read'),
    [['shadowed-deny', 'secret/*']],
  ],
  [
    'a deny that a prefix overrides',
    rule('kv/+/+', 'deny') + rule('kv/data/*', 'update'),
    [['shadowed-deny', 'kv/+/+']],
  ],
  ['a rule that hides a wider one', rule('kv/*', 'read list') + rule('kv/a', 'list'), [['shadowing-exact', 'kv/a']]],
  ['an empty rule that hides a wider one', `${rule('kv/*', 'read')}path "kv/a" {}`, [['shadowing-exact', 'kv/a']]],
  ['a wildcard below a star', rule('secret/*', 'read') + rule('secret/+/*', 'list'), [['dead-rule', 'secret/+/*']]],
  [
    'wildcards below a star',
    rule('secret/*', 'read') + rule('secret/+/+/foo/*', 'read'),
    [['dead-rule', 'secret/+/+/foo/*']],
  ],
  ['more wildcards than needed', rule('a/+/*', 'read') + rule('a/+/+/*', 'read'), [['dead-rule', 'a/+/+/*']]],
  ['a path that begins with slashes', rule('//a', 'read'), [['dead-rule', '/a']]],
  [
    'a deny that does not apply to lists',
    rule('kv/metadata/*', 'list') + rule('kv/metadata/private/*', 'deny'),
    [['list-order', 'kv/metadata/private/*']],
  ],
  [
    'a list that another rule hides',
    rule('kv/*', 'read') + rule('kv/metadata/*', 'list'),
    [['list-order', 'kv/metadata/*']],
  ],
  [
    'a deny of folders that does not apply to lists',
    rule('kv/*', 'list') + rule('kv/+/', 'deny'),
    [['list-order', 'kv/+/']],
  ],
  [
    'a deny that a rule for a folder overrides',
    rule('kv/a/*', 'list') + rule('kv/+/private/*', 'deny'),
    [['shadowed-deny', 'kv/+/private/*']],
  ],
  [
    'the name of an entity',
    rule('kv/{{identity.entity.name}}/*', 'read'),
    [['template-name', 'kv/{{identity.entity.name}}/*']],
  ],
  [
    'the name of a group',
    rule('kv/{{identity.groups.names.ops.id}}', 'read'),
    [['template-name', 'kv/{{identity.groups.names.ops.id}}']],
  ],
  [
    'a template without a value',
    rule('kv/{{identity.user.id}}', 'read'),
    [['template-unknown', 'kv/{{identity.user.id}}']],
  ],
])('%s is a finding', (_, text, findings) => {
  expect(lintsIn(text)).toEqual(findings);
});

test.each([
  ['a star at the end', rule('secret/a/*', 'read list') + rule('secret/+/b', 'read')],
  ['a deny that no rule overrides', rule('secret/*', 'read') + rule('secret/a/*', 'deny') + rule('other/b', 'read')],
  ['an explicit deny below a wider rule', rule('kv/*', 'read list') + rule('kv/a', 'deny')],
  ['a rule with no less than the wider one', rule('kv/*', 'read') + rule('kv/a', 'read update')],
  ['a wildcard before a star', rule('secret/*', 'read') + rule('secret/+', 'list')],
  ['both lists of a folder', rule('kv/metadata/*', 'list') + rule('kv/metadata/team/*', 'list')],
  ['an id', rule('kv/{{identity.entity.id}}/{{identity.entity.metadata.team}}', 'read')],
  ['one stanza with limits', rule('a', 'update', 'allowed_parameters = { "x" = [] } max_wrapping_ttl = 60')],
  ['the same limits twice', rule('a', 'update', 'max_wrapping_ttl = 60').repeat(2)],
])('%s is not a finding', (_, text) => {
  expect(lintsIn(text)).toEqual([]);
});

test('two policies that allow less together are a finding, with a request that shows it', () => {
  const [finding, ...more] = lintOf({
    base: rule('a', 'update'),
    extra: rule('a', 'read', 'allowed_parameters = { "ttl" = ["1h"] }'),
  });
  expect(finding).toEqual({
    lint: 'narrowing-merge',
    policy: 'base',
    path: 'a',
    line: 1,
    message:
      'The rule allows less because of extra line 1 on the same path: the limits of each apply to both. For example, Vault refuses ' +
      `update of 'a' with {"anything":"anything"}. Keep base and extra as they are for their other holders. ` +
      'Give this token one policy of its own instead of them.',
    witness: { path: 'a', op: 'update', data: { anything: 'anything' } },
  });
  expect(more).toEqual([]);
});

test('TTLs that exclude each other are findings in both policies', () => {
  const findings = lintOf({
    base: rule('a', 'update', 'min_wrapping_ttl = 60'),
    extra: rule('a', 'update', 'max_wrapping_ttl = 30'),
  });
  expect(findings.map(({ lint: id, policy }) => [id, policy])).toEqual([
    ['wrapping-impossible', 'base'],
    ['wrapping-impossible', 'extra'],
  ]);
  expect(findings[0]!.message).toContain('min_wrapping_ttl becomes 60 s and max_wrapping_ttl 30 s');
});

test('a name in capitals and the policy root are findings', () => {
  const findings = lintOf({ Team: '', root: '' });
  expect(findings.map(({ lint: id, policy }) => [id, policy])).toEqual([
    ['capitals', 'Team'],
    ['root', 'root'],
  ]);
});

test('a finding names the rule that decides, and the reason', () => {
  expect(lintOf({ team: rule('kv/+/x', 'deny') + rule('kv/a/*', 'read') })[0]).toMatchObject({
    line: 1,
    message:
      `The deny does not apply to 'kv/a/x', because "kv/a/*" (team line 2) decides there: a later first wildcard has priority. ` +
      "Deny 'kv/a/*' as well, or narrow that rule.",
    witness: { path: 'kv/a/x', op: 'read' },
  });
});
