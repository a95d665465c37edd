// A real Vault, with the policies, roles and files that the stacks have.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import type { ComplianceCheck } from '../../../../checks/compliance/check';
import { complianceChecks } from '../../../../checks/compliance/checks';
import { checkStacks } from '../../../../checks/guardrails/check';
import type { Declared } from '../../../../constructs/compliance/declared';
import { Duration, KvEngine, PkiIntermediate, PkiRoot, Principal } from '../../../../index';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Method, VaultClient } from '../../../../toolkit/clients/vault';
import { parseGiven } from '../../../../toolkit/deploy/seed/given';
import { replaceValues } from '../../../../toolkit/deploy/seed/replace';
import { findWaiting, seedWaiting } from '../../../../toolkit/deploy/seed/seed';
import { seedableSecret } from '../../../../toolkit/deploy/seed/seedables';
import { rotateOverdue } from '../../../../toolkit/operate/secrets/rotate';
import { readAges } from '../../../../toolkit/operate/secrets/rotation';
import { declaredSecrets } from '../../../../toolkit/operate/secrets/secrets';
import { testUnless } from '../../../conditions';
import { FakeIo } from '../../../context';
import { kvByHand, policiesByHand } from '../../../e2e/stack-by-hand';
import { startDevVault, withoutVault } from '../../../servers/dev-vault';
import { synthesizeShop } from '../../../stacks/small-project';
import { others, rows, usual } from './table';

const DAY = 86_400_000;
const cases = { ...Object.fromEntries(rows.map((row, index) => [`row-${index}`, row])), ...others };

function program(isChanged: boolean): readonly SynthesizedStack[] {
  return synthesizeShop((shop) => {
    const kv = new KvEngine(shop, 'kv', { path: 'shop' });
    const [seeder, rotator] = [new Principal(shop, 'shop-seed'), new Principal(shop, 'shop-rotate')];
    kv.grantSeed(seeder);
    for (const [name, { before, now }] of Object.entries(cases)) {
      const secret = kv.secret(name, { ...usual, ...before, ...(isChanged && now) });
      secret.grantRotate(rotator);
      secret.grantReadMetadata(rotator);
    }
    const authority = new PkiRoot(shop, 'root', {
      path: 'shop-root',
      aiaAddress: 'http://pki.shop.test',
      name: 'root',
      commonName: 'Shop Root CA',
      ttl: Duration.days(3650),
    });
    const generations = [{ name: 'int-a', commonName: 'Shop CA', ttl: Duration.days(365) }];
    const pki = new PkiIntermediate(shop, 'pki', { path: 'shop-ca', root: authority, generations, default: 'int-a' });
    pki.role('long', { usage: 'server', names: ['a.shop.test'], ttl: Duration.days(7), maxTtl: Duration.days(90) });
    pki.role('short', { usage: 'server', names: ['b.shop.test'], ttl: Duration.days(1) });
  }).stacks;
}

let server: Awaited<ReturnType<typeof startDevVault>>;
let [root, seeder, rotator, auditor, checker]: VaultClient[] = [];
let stacks: readonly SynthesizedStack[];
const part = (name: string, among = stacks) => among.find((stack) => stack.part === name)!;
const secretOf = (name: string) => declaredSecrets(stacks).find((one) => one.name === name)!;
const valuesOf = async (name: string) => (await root!.call('GET', `shop/data/${name}`)).body.data?.data ?? {};
const inDays = (days: number) => new Date(Date.now() + days * DAY);
const filesOf = (job: string) =>
  part('operations')
    .resources('kubernetes_config_map_v1')
    .find(({ config }) => JSON.stringify(config['metadata']).includes(job))!.config['data'] as Record<string, string>;
const expected = (): Declared => JSON.parse(filesOf('compliance-check')['expected.json']!);

async function seed(name: string, answers = {}) {
  const { waiting, settled } = await findWaiting(seeder!, [seedableSecret(secretOf(name))]);
  const given = new Map(Object.keys(answers).length > 0 ? [[`shop/${name}`, answers]] : []);
  return [...settled, ...(await seedWaiting(seeder!, waiting, given))][0]!;
}

function check({ run }: ComplianceCheck, vault: VaultClient, declared: Declared, now: Date) {
  const read = (path: string) =>
    vault.expect('GET', path).catch((error) => (error.status === 404 ? undefined : Promise.reject(error)));
  return run(read, declared, now);
}

async function changesOf(name: string, work: () => Promise<unknown>): Promise<readonly string[]> {
  const before = await valuesOf(name);
  await work();
  const now = await valuesOf(name);
  return Object.keys({ ...before, ...now })
    .filter((field) => !isDeepStrictEqual(before[field], now[field]))
    .sort();
}

const withVault = testUnless(withoutVault);

beforeAll(async () => {
  if (withoutVault) return;
  const [before, now] = [program(false), program(true)];
  server = await startDevVault();
  root = server.root;
  stacks = before;
  await kvByHand(root, part('tenant-shop'));
  const policies = ['shop-seed', 'shop-rotate', 'shop-secret-rotation', 'operator', 'auditor', 'compliance-check'];
  await policiesByHand(root, now, policies);
  [seeder, rotator] = [await server.holding('shop-seed', 'operator'), await server.holding('shop-rotate', 'operator')];
  [auditor, checker] = [await server.holding('auditor'), await server.holding('compliance-check')];
  const isSet = (name: string, flag: string) => Reflect.get(Reflect.get(cases, name), flag) !== false;
  for (const name of Object.keys(cases)) if (isSet(name, 'seeded')) await seed(name);
  stacks = now;
  for (const { config } of part('tenant-shop').resources('vault_generic_endpoint')) {
    const [, name] = /^shop\/metadata\/(.+)/.exec(String(config['path'])) ?? [];
    if (!name || !isSet(name, 'applied')) continue;
    await root.expect('POST', String(config['path']), { body: JSON.parse(String(config['data_json'])) });
  }
});
afterAll(() => server?.stop());

for (const [index, { title, byHand, days = 0, reports, reason, changed = [] }] of rows.entries()) {
  withVault(`the commands report a secret: ${title}`, async () => {
    const secret = secretOf(`row-${index}`);
    const { name } = secret;
    await byHand?.((method, endpoint, body) => root!.expect(method, `shop/${endpoint}/${name}`, body && { body }));
    const { rotationDays, secrets, ...rest } = expected();
    const path = `shop/metadata/${name}`;
    const declared = {
      ...rest,
      rotationDays: { [path]: rotationDays[path]! },
      secrets: secrets!.filter((one) => one.name === name),
    };
    const doctor = async (vault: VaultClient) => {
      const findings = [complianceChecks.rotation, complianceChecks.secrets].map((one) =>
        check(one, vault, declared, inDays(days)),
      );
      return (await Promise.all(findings)).map(({ verdict }) => verdict).join(' ');
    };
    const verdicts = await doctor(auditor!);
    expect(await doctor(checker!)).toBe(verdicts);
    const [age] = await readAges(auditor!, [secret], inDays(days));
    const states: string[] = [age!.state];
    const changes = await changesOf(name, async () => {
      states.push((await seed(name)).state, (await rotateOverdue(rotator!, [secret], inDays(days)))[0]!.state);
    });
    expect([[...states, verdicts], changes]).toEqual([reports, changed]);
    expect(age!.reason).toEqual(reason && expect.stringContaining(reason));
  });
}

withVault('a secret without its mount is not applied, and one without permission is refused', async () => {
  const states = async (vault: VaultClient, secret = secretOf('manual')) =>
    [
      ...(await readAges(vault, [secret])),
      ...(await findWaiting(vault, [seedableSecret(secret)])).settled,
      ...(await rotateOverdue(vault, [secret])),
    ].map(({ state }) => state);
  expect(await states(auditor!, { ...secretOf('manual'), mount: 'none' })).toEqual(Array(3).fill('not applied'));
  expect(await states(await server.holding('operator'))).toEqual(Array(3).fill('refused'));
  const [age] = await readAges(await server.holding('shop-secret-rotation'), [secretOf('auto')]);
  expect(age).toMatchObject({ state: 'fresh', reason: expect.stringContaining('the fields were not checked') });
});

withVault('seed adds an entered field, and neither reads nor replaces the others', async () => {
  expect(await changesOf('answered', () => seed('answered', { pin: '007', key: 'other' }))).toEqual(['more', 'pin']);
  expect([(await valuesOf('answered')).pin, (await seed('answered')).state]).toEqual(['007', 'existed']);
  for (const vault of [seeder!, auditor!, checker!])
    expect((await vault.call('GET', 'shop/data/answered')).status).toBe(403);
});

withVault('seed does not replace a field that somebody has just added', async () => {
  const { waiting } = await findWaiting(seeder!, [seedableSecret(secretOf('raced'))]);
  await root!.expect('PATCH', 'shop/data/raced', { body: { data: { more: 'theirs' } } });
  expect(await seedWaiting(seeder!, waiting, new Map())).toMatchObject([{ state: 'failed' }]);
  expect((await valuesOf('raced')).more).toBe('theirs');
});

withVault(
  '--replace writes a changed text and a field of another kind, and all fields of a destroyed secret',
  async () => {
    const replace = (name: string, what: object) =>
      changesOf(name, () => replaceValues(new FakeIo(), seeder!, seedableSecret(secretOf(name)), what));
    expect((await seed('retyped')).reason).toContain('--replace');
    const [given] = parseGiven({ name: 'Input', bytes: Buffer.from('key: typed') }, 'shop/retyped');
    expect(await replace('retyped', { named: ['url', 'key'], given })).toEqual(['at', 'key', 'url']);
    expect(await valuesOf('retyped')).toMatchObject({ url: 'https://b.test', key: 'typed' });
    await root!.expect('POST', 'shop/destroy/destroyed', { body: { versions: [1] } });
    expect(await replace('destroyed', {})).toEqual(['at', 'key', 'url']);
  },
);

withVault('an authority is reported 30 days before it can no longer issue its longest lifetime', async () => {
  const verdictIn = async (days: number, vault = checker!) =>
    await check(complianceChecks.authority, vault, expected(), inDays(days));
  const write = (path: string, body: object) => root!.expect('POST', path, { body, seconds: 60 });
  expect((await verdictIn(0)).found).toBe('shop-ca has no issuer int-a');
  await write('sys/mounts/shop-ca', { type: 'pki', config: { max_lease_ttl: '9000h' } });
  expect((await verdictIn(0)).found).toBe('shop-ca has no issuer int-a');
  await write('shop-ca/root/generate/internal', {
    issuer_name: 'int-a',
    common_name: 'ca',
    ttl: '8760h',
    key_type: 'ec',
  });
  const findings = await Promise.all([244, 246, 274, 276, 366].map((days) => verdictIn(days)));
  expect(findings.map(({ verdict }) => verdict)).toEqual(['ok', 'warning', 'warning', 'failure', 'failure']);
  expect(await verdictIn(246, auditor)).toEqual(findings[1]);
  // Vault draws the line on the same day.
  await write('shop-ca/roles/any', { allow_any_name: true, key_type: 'ec' });
  const issue = async (days: number) =>
    (await root!.call('POST', 'shop-ca/issue/any', { body: { common_name: 'a', ttl: `${(days + 90) * 24}h` } })).status;
  expect([await issue(274), await issue(276)]).toEqual([200, 400]);
});

describe('the rotation job', () => {
  const username = 'system:serviceaccount:vault:secret-rotation';
  const kubernetes = createServer((_, answer) =>
    answer.end(JSON.stringify({ status: { authenticated: true, audiences: ['vault'], user: { username, uid: 'u' } } })),
  );
  afterAll(() => void kubernetes.close());

  /** Runs the files of the ConfigMap, as the pod does, on a later day. */
  async function runJob(days: number) {
    const account = { namespace: 'vault', serviceaccount: { name: 'secret-rotation', uid: 'u' } };
    const claims = [{ alg: 'RS256' }, { aud: ['vault'], sub: username, 'kubernetes.io': account }, 'signature'];
    const token = claims.map((one) => Buffer.from(JSON.stringify(one)).toString('base64url')).join('.');
    const clock = `Date = class extends Date { constructor(time = Date.now() + ${days * DAY}) { super(time); } };`;
    const at = (name: string) => join(server.folder, name);
    for (const [name, text] of Object.entries({ ...filesOf('secret-rotation'), token, 'clock.js': clock }))
      writeFileSync(at(name), text);
    const env = { VAULT_ADDR: root!.address, TOKEN_FILE: at('token') };
    const running = promisify(execFile)(process.execPath, ['-r', at('clock.js'), at('job.js')], { env });
    const { code = 0, stdout } = await running.catch((error) => error);
    return [code, ...stdout.trim().replace(/ +/g, ' ').split('\n')];
  }

  withVault('fails if it cannot log in', async () => {
    expect(await runJob(0)).toEqual([1, expect.stringContaining('failed login as shop-secret-rotation')]);
  });

  withVault('rotates the due secrets that ask for it, and keeps undeclared fields', async () => {
    await new Promise<void>((resolve) => kubernetes.listen(0, '127.0.0.1', resolve));
    const kubernetes_host = `http://127.0.0.1:${(kubernetes.address() as AddressInfo).port}`;
    const { config: role } = part('tenant-shop').resources('vault_kubernetes_auth_backend_role')[0]!;
    await root!.expect('POST', 'sys/auth/kubernetes', { body: { type: 'kubernetes' } });
    await root!.expect('POST', 'auth/kubernetes/config', { body: { kubernetes_host, disable_local_ca_jwt: true } });
    await root!.expect('POST', `auth/kubernetes/role/${role['role_name']}`, { body: role });
    await root!.expect('PATCH', 'shop/data/auto', { body: { data: { theirs: 'kept' } } });
    const rest = ['not due shop/auto-slow', 'not due shop/auto-deleted'];
    expect(await runJob(29.9)).toEqual([0, 'not due shop/auto', ...rest]);
    const due = async () => expect(await runJob(29.99)).toEqual([0, 'rotated shop/auto', ...rest]);
    expect(await changesOf('auto', due)).toEqual(['at', 'key']);
  });

  withVault('fails for a deleted secret and for another declaration, and rotates the others', async () => {
    await root!.expect('DELETE', 'shop/data/auto-deleted');
    await root!.expect('PATCH', 'shop/metadata/auto', { body: { custom_metadata: { fields: 'key=asked' } } });
    expect(await runJob(90)).toEqual([
      1,
      expect.stringContaining('failed shop/auto: Vault and this job have different declarations'),
      'rotated shop/auto-slow',
      expect.stringContaining('failed shop/auto-deleted: version 1 is deleted'),
    ]);
  });

  withVault('can write no other secret, reads no value, and passes the guardrails', async () => {
    const job = await server.holding('shop-secret-rotation');
    const requests: readonly (readonly [Method, string])[] = [
      ...(['POST', 'PATCH'] as const).map((method) => [method, 'shop/data/manual'] as const),
      ...(['GET', 'DELETE'] as const).map((method) => [method, 'shop/data/auto'] as const),
      ['POST', 'shop/metadata/auto'],
    ];
    for (const [method, path] of requests) {
      const { status } = await job.call(method, path, method.startsWith('P') ? { body: { data: {} } } : {});
      expect([method, path, status]).toEqual([method, path, 403]);
    }
    expect(checkStacks(stacks).findings).toEqual([]);
  });
});
