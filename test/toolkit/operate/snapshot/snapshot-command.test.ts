import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram, SECRET } from '../../../cli/run-program';
import { vaultStub } from '../../../cli/vault-stub';
import { snapshotStoreStub } from '../../../servers/aws-stub';
import { packed, sealKey, snapshotFiles } from './sample-archive';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
let aws: Awaited<ReturnType<typeof snapshotStoreStub>>;
let vault: Awaited<ReturnType<typeof vaultStub>>;

beforeAll(async () => {
  aws = await snapshotStoreStub();
  aws.aws.key = { KeyId: sealKey.split('/')[1]!, KeyState: 'Enabled' };
  vault = await vaultStub(({ line }) => {
    if (line.startsWith('GET sys/health')) {
      return Object.assign({ data: {} }, { cluster_id: 'c1', cluster_name: 'vault-prod' });
    }
    return Object.assign({ data: {} }, { raft_committed_index: 40 });
  });
  const headers = { 'x-amz-meta-cluster-id': 'c1', 'x-amz-meta-cluster-name': 'vault-prod' };
  const whole = packed(snapshotFiles());
  aws.aws.objects.set('prod/20261122_010000/vault-raft.snap', { body: whole, headers });
  aws.aws.objects.set('prod/20261121_010000/vault-raft.snap', { body: whole.subarray(0, 200), headers });
});
afterAll(async () => {
  await aws.stop();
  await vault.stop();
  rmSync(folder, { recursive: true, force: true });
});

const snapshot = (args: string, input = '') =>
  runProgram(
    ['snapshot', ...args.split(' ')],
    {
      CDKTF_OUTDIR: join(folder, 'cdktf.out'),
      AWS_ENDPOINT_URL: aws.address,
      AWS_ACCESS_KEY_ID: SECRET,
      AWS_SECRET_ACCESS_KEY: SECRET,
      VAULT_ADDR: vault.address,
      VAULT_TOKEN: `hvs.${SECRET}`,
    },
    input,
  );
const changes = () => vault.requests.filter(({ line }) => !line.startsWith('GET '));

test('list --json prints the snapshots, newest first', async () => {
  const { status, stdout } = await snapshot('list prod --json');
  expect(JSON.parse(stdout).map(({ name }: { name: string }) => name)).toEqual(['20261122_010000', '20261121_010000']);
  expect(status).toBe(0);
});

test('verify describes the latest snapshot, and exits with 1 for a damaged one', async () => {
  const good = await snapshot('verify prod');
  expect(good).toMatchObject({ status: 0, stdout: expect.stringContaining('Snapshot 20261122_010000, taken ') });
  expect(good.stdout).toContain('index 38');
  const bad = await snapshot('verify prod 20261121_010000');
  expect(bad).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('The snapshot is truncated') });
});

test('restore warns about lost data, and changes nothing without the confirmation RESTORE', async () => {
  for (const [input, message] of [
    ['yes\n', 'Nothing was changed, because you did not confirm.'],
    ['restore\n', 'Nothing was changed, because you did not confirm.'],
    ['', 'The input ended'],
  ]) {
    const { status, stderr, stdout } = await snapshot('restore prod', input);
    expect(stderr).toContain('2 Raft log entries');
    expect([status, stdout]).toEqual([1, '']);
    expect(stderr.trim().split('\n').at(-1)).toContain(message);
  }
  expect(changes()).toEqual([]);
  expect(aws.aws.objects.size).toBe(2);
});

test('restore changes nothing if the current data cannot be saved first', async () => {
  const { status, stderr } = await snapshot('restore prod', 'RESTORE\n');
  expect(stderr).toContain('This is not a Vault snapshot');
  expect(status).toBe(1);
  expect(changes()).toEqual([]);
});
