import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { JwtAuthBackend } from '@cdktf/provider-vault/lib/jwt-auth-backend';
import { Policy } from '@cdktf/provider-vault/lib/policy';
import { TerraformStack, TerraformVariable, Testing } from 'cdktf';
import { Construct } from 'constructs';
import { recordOf } from '../../../checks/changes/record';
import { refusalLines } from '../../../checks/changes/refusal';
import { refusalsSince } from '../../../checks/changes/refusals';
import type { Environment } from '../../../config/environment';
import { useRecord } from '../../../constructs/terraform/stable-addresses';
import { AppRoleAuth } from '../../../constructs/vault/auth/approle-auth';
import { Duration } from '../../../constructs/vault/duration';
import { DatabaseEngine } from '../../../constructs/vault/engines/database-engine';
import { PostgresConnection } from '../../../constructs/vault/engines/database-postgres';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked, type KvFields, random, text } from '../../../constructs/vault/engines/kv-field';
import { PkiIntermediate } from '../../../constructs/vault/engines/pki-intermediate';
import { TransitEngine } from '../../../constructs/vault/engines/transit-engine';
import { Principal } from '../../../constructs/vault/principal';
import { SecretSource } from '../../../constructs/vault/secret-source';
import { Workload } from '../../../constructs/vault/workload';
import { readRecord } from '../../../synth/record';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { unapproved } from '../../../toolkit/review/check/approvals';
import { shopRoot } from '../../constructs/vault/engines/shop-root';
import { smallProject } from '../../small-project';

type Build = (scope: Construct) => unknown;
/** Builds by stack. A single one is the stack `shop`. */
type Program = Build | Readonly<Record<string, Build>>;

const qa: Environment = { ...smallProject().environments[0]!, name: 'qa', disposable: false };

function stacksOf(program: Program, environment = qa): readonly SynthesizedStack[] {
  const app = Testing.app({ outdir: tmpdir() });
  useRecord(app);
  return Object.entries(typeof program === 'function' ? { shop: program } : program).map(([part, build]) => {
    const stack = new TerraformStack(app, `qa-${part}`);
    new Principal(stack, `of-${part}`);
    build(stack);
    const identity = { name: stack.node.id, environment, dependencies: [], directory: '' };
    return new SynthesizedStack(identity, stack.toTerraform());
  });
}

const refusals = (before: Program, now: Program, environment = qa) =>
  refusalsSince(recordOf([qa], stacksOf(before)), [environment], stacksOf(now, environment));

const nothing: Build = () => {};
const below = (build: Build) => (scope: Construct) => build(new Construct(scope, 'team'));
const kv = (path: string) => (scope: Construct) => new KvEngine(scope, 'kv', { path });
const approle = (path: string) => (scope: Construct) => new AppRoleAuth(scope, 'auth', { path });
const policy = (name: string) => (scope: Construct) => new Policy(scope, 'policy', { name, policy: '' });
const workload = (name: string) => (scope: Construct) =>
  new Workload(scope, name, { namespace: 'shop', serviceAccount: 'app', role: 'app' });
const key =
  (type: 'aes256-gcm96' | 'chacha20-poly1305', path = 'keys') =>
  (scope: Construct) =>
    new TransitEngine(scope, 'transit', { path }).key('orders', { type, rotation: Duration.days(90) });
const database =
  (...names: readonly string[]) =>
  (scope: Construct) => {
    const engine = new DatabaseEngine(scope, 'db', { path: 'db', maxTtl: Duration.hours(24) });
    const bootstrapPassword = new SecretSource(scope, 'password', { description: 'Password', version: 1 });
    for (const name of names) {
      new PostgresConnection(engine, name, {
        host: 'db.internal',
        database: 'shop',
        username: 'vault',
        bootstrapPassword,
      });
    }
  };
const authority =
  (name: string, commonName = 'Shop') =>
  (scope: Construct) => {
    const generations = [{ name, commonName, ttl: Duration.days(365) }];
    new PkiIntermediate(scope, 'int', {
      path: 'int',
      root: shopRoot(scope as TerraformStack),
      generations,
      default: name,
    });
  };
const both = (one: Build, other: Build) => (scope: Construct) => [one(scope), other(scope)];

test.each<readonly [string, Program, Program]>([
  ['an engine moves below another construct', kv('shop'), below(kv('shop'))],
  ['a database moves', database('main'), below(database('main'))],
  ['an authority moves', authority('a'), below(authority('a'))],
  ['a connection is added', database('main'), database('main', 'second')],
  ['a workload is removed', workload('app'), nothing],
  ['a policy is renamed', policy('one'), policy('two')],
  ['a renamed workload keeps its old policy', workload('a'), both(workload('b'), (at) => new Principal(at, 'a'))],
  ['a stack is added', kv('shop'), { shop: kv('shop'), more: kv('more') }],
])('allowed: %s', (_, before, now) => {
  expect(refusals(before, now)).toEqual([]);
});

const late: Build = (scope) => policy(new TerraformVariable(scope, 'name', {}).stringValue)(scope);

test.each<readonly [string, Program, Program, at: string, text: string]>([
  ['the path of a mount', kv('a'), kv('b'), 'shop/kv', "'sys/mounts/a' is replaced by 'sys/mounts/b'"],
  ['the path of an auth method', approle('a'), approle('b'), 'shop/auth', "'sys/auth/a' is replaced"],
  ['the path of a mount with keys', key('aes256-gcm96'), key('aes256-gcm96', 'b'), 'shop/transit', 'is replaced'],
  ['a path and its construct', kv('a'), below(kv('b')), 'shop/kv', 'vault secrets disable a'],
  ['the type of a mount', kv('a'), (at) => new TransitEngine(at, 'kv', { path: 'a' }), 'shop/kv', 'type was "kv"'],
  [
    'the type of a resource',
    approle('a'),
    (at) => new JwtAuthBackend(at, 'auth', { path: 'a' }),
    'shop/auth',
    'is a vault_jwt_auth_backend now',
  ],
  ['the type of a key', key('aes256-gcm96'), key('chacha20-poly1305'), 'shop/transit/orders', 'second key'],
  ['the name of a connection', database('main'), database('primary'), 'shop/db/main', "by 'db/config/primary'"],
  ['a removed connection', database('main'), database(), 'shop/db/main', 'revoke -sync -prefix db/creds/'],
  ['a removed engine', database('main'), nothing, 'shop/db', 'vault secrets disable db'],
  ['the name of a generation', authority('a'), authority('b'), 'shop/int/Mount/a', 'retire the old one'],
  ['the policy of a role', workload('a'), workload('b'), 'shop/a/Kubernetes', 'Keep the old policy'],
  ['a name that only Terraform has', policy('a'), late, 'shop/policy', "moveFromId('vault_policy.a_"],
  [
    'the stack of a policy',
    { shop: policy('a'), other: nothing },
    { shop: nothing, other: policy('A') },
    'shop/policy',
    'moves to the stack other',
  ],
  ['a removed stack', { shop: nothing, 'tenant-b': nothing }, nothing, 'qa-tenant-b', 'destroy qa tenant-b'],
])('refused once, with steps: %s', (_, before, now, at, text) => {
  const found = refusals(before, now);
  expect(found.map((one) => one.at)).toEqual([at]);
  expect(refusalLines(found).join('\n')).toContain(text);
  expect(unapproved(found, [at])).toEqual([]);
});

test('the common name of a generation is refused in its request and its certificate', () => {
  expect(refusals(authority('a'), authority('a', 'Store')).map(({ at }) => at)).toEqual([
    'shop/int/Mount/a/Request',
    'shop/int/Mount/a/Signed',
  ]);
});

test('another region is the only refusal of its environment, and so is becoming disposable', () => {
  expect(refusals(kv('a'), kv('b'), { ...qa, region: 'eu-west-1' }).map(({ at }) => at)).toEqual(['qa/region']);
  expect(refusals(kv('a'), kv('b'), { ...qa, disposable: true }).map(({ at }) => at)).toEqual(['qa/disposable']);
  expect(recordOf([{ ...qa, disposable: true }], stacksOf(kv('a'))).environments).toEqual({});
});

test('a removed environment is refused, unless its account was an example. One that was not synthesized is not compared', () => {
  const stacks = stacksOf(kv('a'));
  expect(refusalsSince(recordOf([qa], stacks), [], []).map(({ at }) => at)).toEqual(['qa']);
  expect(refusalsSince(recordOf([qa], stacks), [qa], [])).toEqual([]);
  const example = recordOf([{ ...qa, account: '111122223333' }], stacks);
  expect([...refusalsSince(example, [], []), ...refusalsSince(example, [qa], stacksOf(kv('b')))]).toEqual([]);
});

test('an approval covers nothing else, and an environment that stays cannot be approved as a whole', () => {
  const found = refusals(both(kv('a'), approle('a')), nothing);
  expect(unapproved(found, ['shop/kv']).map(({ at }) => at)).toEqual(['shop/auth']);
  expect(() => unapproved(found, ['qa'])).toThrow("--approve: no change of 'qa' is refused.");
});

test('a record of the first version protects its addresses', () => {
  const [stack] = stacksOf(kv('a'));
  const [, given = ''] = stack!.moves.history(stack!.resources('vault_mount')[0]!.address);
  const root = mkdtempSync(join(tmpdir(), 'record-'));
  const first = {
    '//': 'Written by `npx strongroom check --write`.',
    environments: { qa: { shop: { [given]: { path: 'kv' } } } },
  };
  writeFileSync(join(root, 'addresses.json'), JSON.stringify(first, null, 2));
  const since = (program: Program) => refusalLines(refusalsSince(readRecord(root), [qa], stacksOf(program))).join('\n');
  expect(since(kv('a'))).toBe('');
  expect(since(below(kv('a')))).toContain(`moveFromId('${given}')`);
  expect(since(nothing)).toContain('It is removed.');
});

describe('the fields of a secret', () => {
  const secret = (fields: KvFields) => (scope: Construct) => kv('shop')(scope).secret('api', { fields });

  test.each([
    [text('a?b="c"'), text('a?b="d"')],
    [text('a'), random(32)],
    [random(16), random(32)],
    [random(32), asked],
  ])('cannot change from %s to %s without a new value', (before, now) => {
    const [refusal, ...more] = refusals(secret({ id: asked, url: before }), secret({ id: asked, url: now }));
    expect([refusal?.problem, more]).toEqual([expect.stringContaining(`url was ${before}, and is ${now} now.`), []]);
    expect(refusal?.steps.at(-1)).toMatch(/--secret shop\/api --replace url$/);
  });

  test('can be added, removed and reordered', () => {
    expect(
      refusals(secret({ a: asked, b: text('b'), c: asked }), secret({ b: text('b'), a: asked, d: asked })),
    ).toEqual([]);
  });
});

test.each<[object, object, string | undefined]>([
  [{ nodes: 3 }, { nodes: 5 }, 'Complete the join'],
  [{ nodes: 5 }, { nodes: 3 }, 'Right before you merge'],
  [{ dataGiB: 20 }, { dataGiB: 21 }, 'npx strongroom resize qa'],
  [{ auditGiB: 20 }, { auditGiB: 100 }, 'npx strongroom resize qa'],
  [{ instanceType: 'm6i.xlarge', memoryMiB: 8192 }, { instanceType: 'm6i.xlarge', memoryMiB: 4096 }, undefined],
  [{ instanceType: 'm6i.xlarge', memoryMiB: 4096 }, { instanceType: 'm6i.large', memoryMiB: 2048 }, undefined],
  [
    { instanceType: 'm6i.xlarge', memoryMiB: 8192 },
    { instanceType: 'm6i.large', memoryMiB: 4096 },
    'smaller value first',
  ],
])("the change of Vault's size from %j to %j needs the step %s", (before, now, step) => {
  const [was, is] = [before, now].map((size) => ({ ...qa, vault: { ...qa.vault, ...size } }));
  const stacks = stacksOf(nothing);
  const found = refusalsSince(recordOf([was!], stacks), [is!], stacks);
  expect(found.map(({ steps }) => steps.join())).toEqual(step ? [expect.stringContaining(step)] : []);
});
