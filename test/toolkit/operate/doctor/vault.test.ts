import { complianceChecks } from '../../../../checks/compliance/checks';
import type { Environment } from '../../../../config/environment';
import { images } from '../../../../config/versions';
import { staging } from '../../../../environments/staging';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { asCaller } from '../../../../toolkit/operate/doctor/checks/compliance';
import { leases, tokens } from '../../../../toolkit/operate/doctor/checks/tokens';
import { raft, vault, vaultVersion } from '../../../../toolkit/operate/doctor/checks/vault';
import { runCheck } from '../../../../toolkit/operate/doctor/doctor';
import { checkContext } from '../../../check-context';
import { type Reply, type Request, vaultStub } from '../../../cli/vault-stub';
import { parseEnvironment } from '../../../example/project';

const audit = asCaller(complianceChecks.audit);
const HEALTH = 'GET sys/health?standbyok=true&perfstandbyok=true';
const environment: Environment = parseEnvironment(staging);
let stub: Awaited<ReturnType<typeof vaultStub>>;
let reply: (request: Request) => Reply | undefined;
beforeAll(async () => {
  stub = await vaultStub((request) => reply(request));
});
afterAll(() => stub.stop());

const run = async (check: Check, replies: Readonly<Record<string, object>>, variables = {}) => {
  const all: Readonly<Record<string, object>> = { [HEALTH]: { version: images.vault.tag }, ...replies };
  reply = ({ line, body }) => all[`${line} ${body?.accessor ?? ''}`.trim()] ?? all[line];
  const everything = { VAULT_ADDR: stub.address, VAULT_TOKEN: 'hvs.known-to-nobody', ...variables };
  return runCheck(check, checkContext({ environment, stacks: [], variables: everything, now: new Date() }));
};

test('vault: must be unsealed', async () => {
  expect(await run(vault, {})).toMatchObject({ verdict: 'ok' });
  for (const [status, found] of [
    [503, 'is sealed'],
    [501, 'is not initialized'],
  ]) {
    const finding = await run(vault, { [HEALTH]: { status } });
    expect(finding).toMatchObject({ verdict: 'failure', found: `${stub.address} ${found}` });
  }
  expect(await run(vault, {}, { VAULT_ADDR: 'http://127.0.0.1:1' })).toMatchObject({
    verdict: 'failure',
    found: 'http://127.0.0.1:1 does not answer (ECONNREFUSED)',
  });
  expect(await run(vault, { [HEALTH]: { status: 530 } })).toMatchObject({
    verdict: 'failure',
    found: expect.stringContaining('status 530'),
  });
});

const autopilot = (tolerance: number, ...statuses: readonly string[]) => ({
  'GET sys/storage/raft/autopilot/state': {
    data: {
      healthy: !statuses.includes('sick'),
      failure_tolerance: tolerance,
      leader: 'vault-0',
      servers: Object.fromEntries(
        statuses.map((status, index) => {
          const id = `vault-${index}`;
          return [id, { id, healthy: status !== 'sick', status: status === 'sick' ? 'voter' : status }];
        }),
      ),
    },
  },
});

test.each<[string, object, string]>([
  ['ok', autopilot(1, 'leader', 'voter', 'voter'), 'vault-0 is the leader, 3 voters, 1 can fail'],
  ['warning', autopilot(1, 'leader', 'voter', 'voter', 'sick'), 'unhealthy: vault-3'],
  ['warning', autopilot(1, 'leader', 'voter', 'non-voter'), '2 voters'],
  ['failure', autopilot(0, 'leader', 'voter', 'sick'), '3 voters, none can fail, unhealthy: vault-2'],
])('raft: %s', async (verdict, replies, found) => {
  expect(await run(raft, { ...replies })).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

const file = (file_path: string) => ({ type: 'file', options: { file_path } });

test.each<[string, object, string]>([
  ['ok', { 'file/': file('/vault/audit/audit.log'), 'stdout/': file('stdout') }, '/vault/audit/audit.log, stdout'],
  ['failure', { 'file/': file('stdout'), 'stdout/': file('stdout') }, 'only one audit sink: stdout'],
  ['failure', {}, 'no audit device'],
])('audit: %s', async (verdict, data, found) => {
  expect(await run(audit, { 'GET sys/audit': { data } })).toMatchObject({ verdict, found });
});

const accessors = (...keys: readonly string[]) => ({ 'GET auth/token/accessors?list=true': { data: { keys } } });
const token = (accessor: string, expire_time: string | null, ...policies: readonly string[]) => ({
  [`POST auth/token/lookup-accessor ${accessor}`]: {
    data: { accessor, display_name: 'token-ci', expire_time, policies },
  },
});

test('tokens: one without expiry is a warning, and a root token is a failure; both have their accessor in the report', async () => {
  const ends = token('a', '2026-12-01T00:00:00Z', 'default');
  expect(await run(tokens, { ...accessors('a'), ...ends })).toMatchObject({
    verdict: 'ok',
    found: '1 token, all with an expiry',
  });
  const never = token('b', null, 'kgc-sidecar');
  expect(await run(tokens, { ...accessors('a', 'b'), ...ends, ...never })).toMatchObject({
    verdict: 'warning',
    found: '1 token without expiry: token-ci (accessor b)',
  });
  const root = token('c', null, 'root');
  expect(await run(tokens, { ...accessors('a', 'b', 'c'), ...ends, ...never, ...root })).toMatchObject({
    verdict: 'failure',
    found: '1 root token: token-ci (accessor c)',
  });
});

test('tokens: one that has expired since the listing is ignored', async () => {
  const gone = { 'POST auth/token/lookup-accessor': { status: 403, error: '1 error occurred:\n\t* invalid accessor' } };
  expect(await run(tokens, { ...accessors('a'), ...gone })).toMatchObject({ verdict: 'ok' });
  const denied = { 'POST auth/token/lookup-accessor': { status: 403, error: 'permission denied' } };
  expect(await run(tokens, { ...accessors('a'), ...denied })).toMatchObject({ verdict: 'unknown' });
});

const STUCK = 'GET sys/leases/count?type=irrevocable';
const stuck = (lease_count: number) => ({ [STUCK]: { data: { lease_count } } });
const all = (Value: number) => ({ 'GET sys/metrics': { Gauges: [{ Name: 'vault.expire.num_leases', Value }] } });

test.each<[string, object, string]>([
  ['ok', { ...stuck(0), ...all(41) }, '41 leases, no irrevocable leases'],
  ['ok', stuck(0), 'no irrevocable leases'],
  ['warning', { ...stuck(0), ...all(250_000) }, '250000 leases, no irrevocable leases'],
  ['failure', { ...stuck(2), ...all(41) }, '2 irrevocable leases'],
])('leases: %s', async (verdict, replies, found) => {
  expect(await run(leases, { ...replies })).toMatchObject({ verdict, found });
});

test('vault-version: another version than in config/versions.ts is a warning', async () => {
  expect(await run(vaultVersion, {})).toMatchObject({ verdict: 'ok', found: images.vault.tag });
  for (const version of ['1.21.1', '99.0.0']) {
    expect(await run(vaultVersion, { [HEALTH]: { version } })).toMatchObject({ verdict: 'warning' });
  }
});

test.each<[string, Check, string]>([
  ['raft', raft, 'GET sys/storage/raft/autopilot/state'],
  ['audit', audit, 'GET sys/audit'],
  ['tokens', tokens, 'GET auth/token/accessors?list=true'],
  ['leases', leases, STUCK],
])('%s: unknown without permission, without a token, and while Vault is sealed', async (_, check, line) => {
  const reason = (found: string) => ({ verdict: 'unknown', found: expect.stringContaining(found) });
  const denied = { [line]: { status: 403, error: 'permission denied' } };
  expect(await run(check, denied)).toMatchObject(reason(`has no permission. Log in as ${check.persona}.`));
  expect(await run(check, {}, { VAULT_TOKEN: '' })).toMatchObject(reason('VAULT_TOKEN'));
  expect(await run(check, { [HEALTH]: { status: 503 } })).toMatchObject(reason('sealed'));
});
