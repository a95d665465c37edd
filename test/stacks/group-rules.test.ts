import { DataVaultIdentityGroup } from '@cdktf/provider-vault/lib/data-vault-identity-group';
import { IdentityGroupPolicies } from '@cdktf/provider-vault/lib/identity-group-policies';
import { Policy } from '@cdktf/provider-vault/lib/policy';
import { policiesOf } from '../../checks/access/principals';
import { Acl } from '../../constructs/vault/acl/acl';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { GroupPolicy } from '../../constructs/vault/identity/group-policy';
import { Principal } from '../../constructs/vault/principal';
import { synthesizeShop } from './small-project';

/** The rules of a tenant, by the mount that they are for. */
const cases = {
  denied: { 'denied/*': 'deny' },
  granted: { 'granted/*': 'delete' },
  'a/kv': { 'a/*': 'deny' },
  'b/kv': { 'b/kv/*': 'delete' },
  'c/kv': { 'c/+/metadata/*': 'delete' },
  'd/kv': { 'd/+/metadata/*': 'deny' },
  same: { 'same/metadata/*': 'list' },
  part: { 'part/+/private/*': 'deny', 'part/+/app': 'delete' },
  except: { 'except/*': 'deny', 'except/meta*': 'delete' },
  hole: { 'hole/*': 'deny', 'hole/+/app': 'read' },
  raw: {},
  untouched: {},
} as const;

/** What the personas had in a KV engine in 0.2.0. */
const released = { admin: ['config'], security: ['metadata/*'], auditor: ['config', 'metadata/*', 'subkeys/*'] };

const { stacks } = synthesizeShop((shop) => {
  const people = new Principal(shop, 'people');
  people.accept('shadowed-deny', 'list-order');
  for (const [mount, rules] of Object.entries(cases)) {
    new KvEngine(shop, mount.replace('/', '-'), { path: mount });
    for (const [path, capability] of Object.entries(rules)) people.add(shop, { path, capabilities: [capability] });
  }
  const raw = new Policy(shop, 'policy', { name: 'raw', policy: 'path "raw/*" { capabilities = ["deny"] }' });
  for (const group of Object.keys(released)) {
    new GroupPolicy(people, { group });
    const groupId = new DataVaultIdentityGroup(shop, group, { groupName: group }).id;
    new IdentityGroupPolicies(shop, `raw-${group}`, { groupId, policies: [raw.name], exclusive: false });
  }
  const developers = new Principal(shop, 'developers');
  developers.deny(shop, 'untouched/*');
  new GroupPolicy(developers, { group: 'developer' });
});
const policies = policiesOf(stacks);
const named = (...names: string[]) => names.map((name) => policies.get(name)!);

const allowed = (acl: Acl) =>
  Object.keys(cases)
    .flatMap((mount) =>
      ['config', 'metadata/app', 'metadata/private/key', 'metadata/other', 'subkeys/app', 'data/app'].map(
        (path) => `${mount}/${path}`,
      ),
    )
    .flatMap((path) => (['read', 'delete'] as const).map((op) => ({ path, op })))
    .filter((request) => acl.decide(request).allowed)
    .map(({ op, path }) => `${op} ${path}`);

test.each(Object.entries(released))("a tenant's rules for %s decide as in 0.2.0", (name, endpoints) => {
  const rules = ['+', 'a/+', 'b/+', 'c/+', 'd/+'].flatMap((mount) =>
    endpoints.map((endpoint) => ({ path: `${mount}/${endpoint}`, capabilities: ['read', 'list'] as const })),
  );
  expect(allowed(new Acl(named(name, 'people', 'raw')))).toEqual(
    allowed(new Acl([{ name, rules }, ...named('people', 'raw')])),
  );
});

test('a second persona does not lift a deny', () => {
  const acl = new Acl(named('developer', 'developers', 'auditor'));
  expect(acl.decide({ path: 'untouched/metadata/app', op: 'read' }).because).toBe('deny');
});
