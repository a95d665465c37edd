import { Acl } from '../../constructs/vault/acl/acl';
import { lint } from '../../constructs/vault/acl/lint';
import { authKinds, engineKinds } from '../../constructs/vault/internal/kinds/index';
import type { Principal } from '../../constructs/vault/principal';
import { breakGlass } from '../../policies/break-glass';
import { ciApply } from '../../policies/ci-apply';
import { ciPlan } from '../../policies/ci-plan';
import { people } from '../../policies/names';
import { principalOf } from '../../policies/people';
import { shareHolder } from '../../policies/share-holder';
import { snapshot } from '../../policies/snapshot';
import { type Maker, mountsWith, personaFor } from './persona';
import { granted, type RequestName } from './requests';

const mounts = mountsWith({
  ...{ kgc: 'kv-v2', ecommerce: 'kv-v2', 'smart-dairy/kv': 'kv-v2' },
  ...{ 'kgc-db': 'database', 'ecommerce-db': 'database', 'smart-dairy/db': 'database' },
  ...{
    'smart-dairy/pki': 'pki',
    'smart-dairy/pki_int': 'pki',
    'smart-dairy/aws': 'aws',
    'smart-dairy/transit': 'transit',
  },
  ...{ 'auth/kubernetes': 'kubernetes', 'auth/smart-dairy/k8s': 'kubernetes', 'auth/smart-dairy/approle': 'approle' },
  // The rules of every description must be free of mistakes, alone and in a folder.
  ...Object.fromEntries(
    ['any-', 'any/'].flatMap((start) => [
      ...engineKinds.map(({ type }) => [`${start}${type}`, type]),
      ...[...authKinds, { type: 'plugin' }].map(({ type }) => [`auth/${start}${type}`, type]),
    ]),
  ),
});
const made = (make: Maker) => personaFor(make, mounts);
const policyOf = ({ policyName, grants }: Principal) => ({ name: policyName, rules: grants.map(({ rule }) => rule) });

const health = ['see health', 'see metrics'] as const;
const metadata = ['read metadata', 'list metadata in a folder of mounts'] as const;
const access = ['read a policy', 'read an auth role', 'see audit devices'] as const;

/** Permissions of each persona, out of all requests in `requests.ts`. */
const expected: Readonly<Record<string, readonly [Maker, readonly RequestName[]]>> = {
  admin: [
    principalOf.admin,
    [
      ...health,
      ...access,
      'read a connection',
      'list leases',
      'revoke leases by prefix',
      'forget leases',
      'see the raft peers',
      'remove a raft peer',
      'configure autopilot',
      'change a quota',
      'unlock a user',
      'step down',
      'seal',
      'rotate the barrier key',
    ],
  ],
  security: [
    principalOf.security,
    [...health, ...access, ...metadata, 'list tokens', 'revoke a token', 'list leases', 'revoke leases by prefix'],
  ],
  auditor: [principalOf.auditor, [...health, ...access, ...metadata, 'read a connection', 'see the raft peers']],
  operator: [
    principalOf.operator,
    [...health, 'see the raft peers', 'remove a raft peer', 'unlock a user', 'step down'],
  ],
  developer: [principalOf.developer, []],
  'share-holder': [shareHolder, []],
  'vault-snapshot': [snapshot, ['save a snapshot', 'read a policy', 'read an auth role']],
  'ci-plan': [ciPlan, [...access, ...metadata, 'read a connection', 'see the raft peers', 'make a child token']],
  'ci-apply': [
    ciApply,
    [
      ...access,
      ...metadata,
      'relabel a secret',
      'sign an intermediate',
      'retire an issuer',
      'write a policy',
      'write an auth role',
      'make an auth role',
      'configure an auth method',
      'read a connection',
      'write a connection',
      'write a database role',
      'write AWS configuration',
      'write an AWS role',
      'change a transit key',
      'mount an engine',
      'tune an auth method',
      'enable an auth method',
      'enable an audit device',
      'change a group',
      'change an entity',
      'make a child token',
      'see the raft peers',
      'configure autopilot',
      'change a quota',
    ],
  ],
  'break-glass': [
    breakGlass,
    [
      ...health,
      ...access,
      ...metadata,
      'relabel a secret',
      'delete a secret',
      'sign an intermediate',
      'retire an issuer',
      'delete an issuer',
      'delete the key of an issuer',
      'read a connection',
      'write a connection',
      'delete a connection',
      'write a database role',
      'rotate a static role',
      'write AWS configuration',
      'write an AWS role',
      'change a transit key',
      'delete a transit key',
      'write a policy',
      'write a policy by the old path',
      'write an auth role',
      'make an auth role',
      'configure an auth method',
      'make a secret id',
      'mount an engine',
      'unmount an engine',
      'unmount an engine in a folder',
      'move a mount',
      'tune an auth method',
      'enable an auth method',
      'disable an auth method',
      'enable an audit device',
      'disable an audit device',
      'change a group',
      'change an entity',
      'merge entities',
      'make a child token',
      'make a token with policies',
      'make an orphan',
      'make an orphan by its path',
      'list tokens',
      'revoke a token',
      'list leases',
      'revoke leases by prefix',
      'forget leases',
      'see the raft peers',
      'remove a raft peer',
      'configure autopilot',
      'change a quota',
      'unlock a user',
      'step down',
      'seal',
      'rotate the barrier key',
      'save a snapshot',
      'restore a snapshot',
      'make a root token',
      'replace the recovery shares',
    ],
  ],
};

describe.each(Object.entries(expected))('%s', (name, [make, names]) => {
  test('has exactly the expected permissions', () => {
    expect([...granted(made(make))].sort()).toEqual([...names].sort());
  });

  test('has a policy of its name, without likely mistakes', () => {
    const principal = made(make);
    expect(principal.policyName).toBe(name);
    expect(lint([policyOf(principal)])).toEqual([]);
  });
});

test('no persona except break-glass can write policies, auth roles, or the configuration of databases and AWS', () => {
  const writes: readonly RequestName[] = [
    'write a policy',
    'write a policy by the old path',
    'write an auth role',
    'make an auth role',
    'configure an auth method',
    'write a connection',
    'write a database role',
    'write AWS configuration',
    'write an AWS role',
  ];
  for (const person of people) {
    expect(granted(made(principalOf[person])).filter((name) => writes.includes(name))).toEqual([]);
  }
});

test('no policy, not even break-glass, allows everything on all paths', () => {
  for (const [make] of Object.values(expected)) {
    expect(made(make).grants.map(({ path }) => path)).not.toContain('*');
  }
});

function expectIncluded(wider: Maker, narrower: Maker): void {
  const apply = new Acl([policyOf(made(wider))]);
  for (const { path, capabilities } of made(narrower).grants) {
    const concrete = path.replaceAll('+', 'some').replace('*', 'thing');
    for (const op of capabilities) {
      if (op === 'sudo') expect([path, apply.decide({ path: concrete, op: 'read' }).sudo]).toEqual([path, true]);
      else if (op !== 'deny')
        expect([path, op, apply.decide({ path: concrete, op }).allowed]).toEqual([path, op, true]);
    }
  }
}

test('ci-apply can read everything that ci-plan can read', () => expectIncluded(ciApply, ciPlan));

test('break-glass can do everything that ci-apply can, so it can finish any apply', () =>
  expectIncluded(breakGlass, ciApply));

test('the snapshot job has exactly the permissions that the requirement lists', () => {
  expect(Object.fromEntries(made(snapshot).grants.map(({ path, capabilities }) => [path, capabilities]))).toEqual({
    'sys/storage/raft/snapshot': ['read'],
    'sys/policies/acl': ['read', 'list'],
    'sys/policies/acl/*': ['read', 'list'],
    'sys/auth': ['read', 'list'],
    'sys/mounts': ['read', 'list'],
    'auth/kubernetes/role': ['read', 'list'],
    'auth/kubernetes/role/*': ['read', 'list'],
    'auth/token/lookup-self': ['read'],
    'auth/token/renew-self': ['update'],
  });
});
