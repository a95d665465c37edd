import { policiesOf } from '../../../../checks/access/principals';
import { lint } from '../../../../constructs/vault/acl/lint';
import { parse } from '../../../../constructs/vault/acl/parse';
import { review } from '../../../../constructs/vault/acl/review';

/** Reads rules that are written as `path capability…; path capability…`. */
function policyOf(rules: string, name = 'team') {
  const stanzas = rules.split('; ').map((rule) => {
    const [path, ...capabilities] = rule.split(' ');
    return `path "${path}" { capabilities = ${JSON.stringify(capabilities)} }`;
  });
  return { name, rules: parse(stanzas.join('\n')).rules };
}

const endpointMistakes = [
  ['crm/data/leads/* read list', 'list-on-data', "Grant it on 'crm/metadata/leads/*'"],
  ['eu/kv/data/+/db list; eu/kv/metadata/* read', 'list-on-data', "'eu/kv/metadata/+/db'"],
  ['crm/data/a read; crm/leads/* read', 'kv-without-data', "allows nothing. Write 'crm/data/leads/*'"],
  ['crm/data/* read; crm/salaries deny', 'kv-without-data', "denies nothing. Write 'crm/data/salaries'"],
  ['crm/data/* read; crm/leads/ list', 'kv-without-data', "Write 'crm/metadata/leads/'"],
  ['transit/decrypt/cards read', 'no-such-operation', 'it grants read, but Vault has only update on this path'],
  ['database/creds/* update', 'no-such-operation', 'only read on these paths'],
  ['sys/mounts list', 'no-such-operation', 'only read'],
  ['sys/seal sudo', 'no-such-operation', 'only update'],
  ['pki_int/issue/web create', 'create-without-update', 'Grant update'],
  ['auth/ci-approle/role/+/secret-id create list', 'create-without-update', 'Grant update'],
  ['sys/audit read', 'sudo-missing', 'Grant sudo'],
  ['v1/crm/a read', 'api-prefix', "Write 'crm/a'"],
  ['crm/team-+/key read', 'inner-plus', "'team-anything'"],
];

test.each(endpointMistakes)('%s is %s, which does not stop a synthesis', (rules, id, advice) => {
  expect(review([policyOf(rules)])).toMatchObject([{ lint: id, message: expect.stringContaining(advice) }]);
  expect(lint([policyOf(rules)])).toEqual([]);
});

test.each([
  ['crm/data/* read; crm/data/a update', 'shadowing-exact'],
  ['sys/leases/* update; sys/leases/lookup list sudo', 'shadowing-exact'],
  ['crm/+/salaries deny; crm/eu/* read', 'shadowed-deny'],
  ['crm/metadata/* list; crm/metadata/hr/* deny', 'list-order'],
  ['crm/* read; crm/metadata/* list', 'list-order'],
  ['crm/* read; crm/+/* update', 'dead-rule'],
  ['crm/data/{{identity.entity.name}} read', 'template-name'],
  ['crm/data/{{identity.entity.aliases.auth_jwt_*.id}} read', 'inner-star'],
])('%s is %s', (rules, id) => {
  expect(review([policyOf(rules)])).toMatchObject([{ lint: id }]);
});

test.each([
  ['a list that metadata/ grants too', 'crm/data/* read list; crm/metadata/* list'],
  ['a list that a wider rule grants', 'crm/data/a read list; crm/* read list'],
  ['a folder that is named data', 'files/app/data/* list; cubbyhole/data/* list'],
  ['rules for both versions of KV', 'crm/a/* read; crm/data/a/* read'],
  ['the other endpoints of KV', 'crm/data/* read; crm/config read; crm/undelete/* update; crm/de* update; crm/ list'],
  ['a surplus capability', 'sys/mounts read list; pki/issue/web create update'],
  ['a list without its slash', 'sys/policies/acl list; crm/metadata list; transit/keys/ list'],
  ['an endpoint without a token', 'auth/approle/login create read; sys/health read sudo'],
  ['an unknown endpoint', 'sys/storage/raft/* read; plugin/x create; constructor/x read; kv-pki/issue/a read'],
  ['hidden operations that the endpoint lacks', 'pki/* read list; pki/sign/web update'],
  ['hidden operations on a folder', 'files/* read update; files/ list'],
  ['a path that is made read-only', 'crm/data/* read update; crm/data/prices read'],
  ['an exception to a deny', 'crm/* deny; crm/data/a read'],
  ['a rule that is only redundant', 'crm/* read; crm/+/* read'],
  ['a list that no endpoint has', '* list; sys/generate-root/* deny'],
  ['a name that the endpoint takes', 'auth/userpass/users/{{identity.entity.aliases.auth_userpass_1.name}} update'],
])('%s is not a finding', (_, rules) => {
  expect(review([policyOf(rules)])).toEqual([]);
});

test('an exception is a finding if it comes from another policy', () => {
  const policies = [policyOf('crm/data/* read update; hr/* deny', 'wide'), policyOf('crm/data/a read; hr/a read')];
  expect(review(policies).map(({ lint: id }) => id)).toEqual(['shadowed-deny', 'shadowing-exact']);
});

test("Vault's policy default has no findings", () => {
  const policy = policiesOf([]).get('default')!;
  expect([policy.rules.length, review([policy]), lint([policy])]).toEqual([18, [], []]);
});

const many = (count: number, rule: (index: number) => string) =>
  policyOf(Array.from({ length: count }, (_, index) => rule(index)).join('; '));

test('3,000 rules are not compared in pairs', () => {
  // All pairs would exceed the limit.
  expect(review([many(1000, (n) => `a/${n}/* read; a/${n}/key read; b/+/${n}/* deny`)])).toEqual([]);
});

test('too many overlapping rules are refused with the limit', () => {
  expect(() => review([many(600, (n) => `a/+/x${n}/* read; a/y${n}/* read`)])).toThrow('250,000 pairs of rules');
});
