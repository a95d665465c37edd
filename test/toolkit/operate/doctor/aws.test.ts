import { prod } from '../../../../environments/prod';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { account, state } from '../../../../toolkit/operate/doctor/checks/account';
import { auditLogs } from '../../../../toolkit/operate/doctor/checks/audit-logs';
import { recoveryShareCopies, sealKey, sealKeyReplica } from '../../../../toolkit/operate/doctor/checks/keys';
import { snapshotAge, snapshotCopyAge } from '../../../../toolkit/operate/doctor/checks/snapshots';
import { checkContext } from '../../../check-context';
import { useAws } from '../../../cli/use-aws';
import { parseEnvironment } from '../../../example/project';
import { type AwsAnswers, awsStub, timeIn } from '../../../servers/aws-stub';

let answers: AwsAnswers = {};
let stub: Awaited<ReturnType<typeof awsStub>>;
const environment = parseEnvironment(prod);
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

const NOW = new Date('2026-11-22T08:00:00Z');
const run = (check: Check, given: AwsAnswers, variables = {}) => {
  answers = given;
  return check.run(checkContext({ environment, stacks: [], variables, now: NOW }));
};

const caller = (id: string): AwsAnswers => ({
  GetCallerIdentity: {
    body: `<GetCallerIdentityResponse><GetCallerIdentityResult><Arn>arn:aws:iam::${id}:role/ci</Arn><Account>${id}</Account></GetCallerIdentityResult></GetCallerIdentityResponse>`,
  },
});

test('account: the caller must be in the account of the environment', async () => {
  expect(await run(account, caller('111122223333'))).toEqual({
    verdict: 'ok',
    found: 'arn:aws:iam::111122223333:role/ci in ap-southeast-1',
  });
  expect(await run(account, caller('999999999999'))).toMatchObject({ verdict: 'failure' });
});

test('account: another region in AWS_REGION is a warning', async () => {
  const mine = caller('111122223333');
  expect(await run(account, mine, { AWS_REGION: 'eu-west-1' })).toMatchObject({ verdict: 'warning' });
  expect(await run(account, mine, { AWS_DEFAULT_REGION: 'eu-west-1' })).toMatchObject({ verdict: 'warning' });
  expect(await run(account, mine, { AWS_REGION: 'ap-southeast-1' })).toMatchObject({ verdict: 'ok' });
});

const key = (KeyState: string, DeletionDate?: number): AwsAnswers => ({
  DescribeKey: { body: { KeyMetadata: { KeyId: 'k', KeyState, DeletionDate } } },
});
const noKey: AwsAnswers = { DescribeKey: { status: 400, body: { __type: 'NotFoundException', message: 'no' } } };

test.each<[string, AwsAnswers, string]>([
  ['ok', key('Enabled'), 'strongroom-prod-unseal in ap-southeast-1 is enabled'],
  ['failure', key('Disabled'), 'strongroom-prod-unseal in ap-southeast-1 is Disabled'],
  ['failure', key('PendingDeletion', Date.parse('2026-12-20') / 1000), 'is PendingDeletion, on 2026-12-20'],
  ['failure', noKey, 'strongroom-prod-unseal does not exist in ap-southeast-1'],
])('seal-key: %s', async (verdict, given, found) => {
  expect(await run(sealKey, given)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('seal-key-replica: the replica must be in the recovery region', async () => {
  expect(await run(sealKeyReplica, key('Enabled'))).toMatchObject({
    verdict: 'ok',
    found: expect.stringContaining('ap-southeast-2'),
  });
  expect(await run(sealKeyReplica, noKey)).toMatchObject({ verdict: 'failure' });
});

const DENIED = 'User: arn:aws:iam::1:role/ci is not authorized to perform: kms:DescribeKey on resource: k';
test('seal-key: without permission, the error names the key and the action', async () => {
  const denied = { DescribeKey: { status: 400, body: { __type: 'AccessDeniedException', message: DENIED } } };
  await expect(run(sealKey, denied)).rejects.toThrow(
    'Cannot read the key strongroom-prod-unseal: access denied. Your role needs the permission kms:DescribeKey.',
  );
});

const BUCKET = '/strongroom-prod-state-111122223333';
const listed = (...keys: readonly string[]) => ({
  body: `<ListBucketResult>${keys.map((one) => `<Contents><Key>${one}</Key><LastModified>${timeIn(one)}</LastModified></Contents>`).join('')}</ListBucketResult>`,
});
const lock = 'prod/prod-vault/terraform.tfstate.tflock';
const bucket = (...keys: readonly string[]): AwsAnswers => ({
  [`GET ${BUCKET}?versioning`]: { body: '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>' },
  [`GET ${BUCKET}`]: listed('prod/prod-vault/terraform.tfstate', ...keys),
  [`GET ${BUCKET}/${lock}`]: {
    body: { ID: 'id-1', Operation: 'OperationTypeApply', Who: 'ci@runner', Created: 'noon' },
  },
});

test('state: the bucket has versioning, and no state is locked', async () => {
  expect(await run(state, bucket())).toEqual({ verdict: 'ok', found: `1 state in ${BUCKET.slice(1)}, none locked` });
});

test('state: a lock is a warning with its owner, its time and the command that removes it', async () => {
  const finding = await run(state, bucket(lock));
  expect(finding).toMatchObject({
    verdict: 'warning',
    found: 'prod-vault locked by ci@runner since noon (OperationTypeApply)',
  });
  expect(finding.fix).toContain('terraform force-unlock id-1');
});

test('state: each locked stack has its own command', async () => {
  const other = lock.replace('prod-vault', 'prod-seal');
  const { fix } = await run(state, { ...bucket(lock, other), [`GET ${BUCKET}/${other}`]: { body: { ID: 'id-2' } } });
  expect(fix).toContain('force-unlock id-1 in cdktf.out/stacks/prod-vault');
  expect(fix).toContain('force-unlock id-2 in cdktf.out/stacks/prod-seal');
});

test.each<[string, AwsAnswers]>([
  [
    'does not exist',
    { [`GET ${BUCKET}?versioning`]: { status: 404, body: '<Error><Code>NoSuchBucket</Code></Error>' } },
  ],
  ['has no versioning', { ...bucket(), [`GET ${BUCKET}?versioning`]: { body: '<VersioningConfiguration/>' } }],
])('state: a bucket that %s is a failure', async (found, given) => {
  expect(await run(state, given)).toMatchObject({ verdict: 'failure', found: expect.stringContaining(found) });
});

test('state: without permission, the error names the bucket', async () => {
  await expect(run(state, { [`GET ${BUCKET}?versioning`]: { status: 403 } })).rejects.toThrow(
    `Cannot read the bucket ${BUCKET.slice(1)}: access denied`,
  );
});

const SNAPSHOTS = '/strongroom-prod-snapshots-111122223333';
const taken = (...names: readonly string[]): AwsAnswers => ({
  [`GET ${SNAPSHOTS}`]: listed(...names.map((name) => `prod/${name}/vault-raft.snap`)),
});

test('snapshot: its age must match the schedule', async () => {
  const { snapshots } = environment;
  expect(snapshots.schedule).toMatch(/ \* \* \*$/);
  expect(await run(snapshotAge, taken('20261120_010000', '20261122_070000'))).toMatchObject({
    verdict: 'ok',
    found: '20261122_070000 is 1 hours old',
  });
  expect(await run(snapshotAge, taken('20261101_010000'))).toMatchObject({ verdict: 'failure' });
  expect(await run(snapshotAge, taken())).toMatchObject({ verdict: 'failure', found: 'there is no snapshot' });
});

test('snapshot-copy: its age must match the schedule; if not, the fix has the command that shows why', async () => {
  const copied = (...names: readonly string[]): AwsAnswers => ({
    ...taken('20261122_070000'),
    [`GET ${SNAPSHOTS}-ap-southeast-2`]: taken(...names)[`GET ${SNAPSHOTS}`]!,
  });
  expect(await run(snapshotCopyAge, copied('20261122_070000'))).toMatchObject({
    verdict: 'ok',
    found: '20261122_070000 is 1 hours old',
  });
  expect(await run(snapshotCopyAge, copied('20261101_010000'))).toMatchObject({ verdict: 'failure' });
  const none = await run(snapshotCopyAge, copied());
  expect(none).toMatchObject({ verdict: 'failure', found: 'there is no snapshot' });
  expect(none.fix).toContain('aws s3api head-object --bucket strongroom-prod-snapshots-111122223333');
});

test.each([
  ['07:58', 'ok', 'the last upload was 2 minutes ago'],
  ['07:20', 'warning', 'the last upload was 40 minutes ago'],
  ['01:00', 'failure', 'the last upload was 420 minutes ago'],
  [undefined, 'failure', 'no upload since yesterday'],
])('audit-logs: with the last upload at %s, the verdict is %s', async (time, verdict, found) => {
  const upload = (at: string) => `<Contents><Key>a</Key><LastModified>2026-11-22T${at}:00Z</LastModified></Contents>`;
  const body = `<ListBucketResult>${time ? upload('00:05') + upload(time) : ''}</ListBucketResult>`;
  const given = { 'GET /strongroom-prod-audit-111122223333': { body } };
  expect(await run(auditLogs, given)).toMatchObject({ verdict, found });
});

const copyOfShare = (...status: readonly object[]): AwsAnswers => ({
  DescribeSecret: { body: { ReplicationStatus: status } },
});
const sydney = { Region: 'ap-southeast-2' };

test.each<[string, AwsAnswers, string]>([
  ['ok', copyOfShare({ ...sydney, Status: 'InSync' }), '5 shares copied to ap-southeast-2, in sync'],
  ['warning', copyOfShare({ ...sydney, Status: 'InProgress' }), 'admin is InProgress'],
  ['failure', copyOfShare({ ...sydney, Status: 'Failed', StatusMessage: 'no key' }), 'admin is Failed (no key)'],
  ['failure', copyOfShare({ Region: 'eu-west-1', Status: 'InSync' }), 'admin has no copy'],
])('recovery-share-copies: %s', async (verdict, given, found) => {
  expect(await run(recoveryShareCopies, given)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('without a recovery region, checks of copies are ok', async () => {
  const { recoveryRegion: _, ...seal } = environment.seal;
  const context = checkContext({ environment: { ...environment, seal }, stacks: [], variables: {}, now: NOW });
  expect(await recoveryShareCopies.run(context)).toEqual({ verdict: 'ok', found: 'not configured' });
  expect(await snapshotCopyAge.run(context)).toEqual({ verdict: 'ok', found: 'not configured' });
});
