import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram, SECRET } from '../../../cli/run-program';
import { type AwsAnswers, awsStub } from '../../../servers/aws-stub';
import { planOf } from '../../review/plan/plans';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Applies stacks as an IAM role. @param answers Answers of S3. */
const apply = async (
  [environment, ...args]: readonly string[],
  { role = 'break-glass', account = '123456789012', answers = {} as AwsAnswers } = {},
) => {
  const identity = `<Account>${account}</Account><Arn>arn:aws:sts::${account}:assumed-role/${role}/me</Arn>`;
  const body = `<R><GetCallerIdentityResult>${identity}</GetCallerIdentityResult></R>`;
  const aws = await awsStub(() => ({ GetCallerIdentity: { body }, ...answers }));
  const variables = {
    CDKTF_OUTDIR: join(folder, 'cdktf.out'),
    PATH: `${folder}:${process.env['PATH']}`,
    AWS_ENDPOINT_URL: aws.url,
    AWS_ACCESS_KEY_ID: SECRET,
    AWS_SECRET_ACCESS_KEY: SECRET,
    VAULT_TOKEN: '',
  };
  try {
    return await runProgram(['apply', environment!, ...args, '--yes'], variables);
  } finally {
    await aws.stop();
  }
};

test('a role without access to the cluster cannot begin to apply stacks that need it', async () => {
  const terraform = fakeTerraform(folder);
  expect(await apply(['local'], { role: 'administrator' })).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(
      /administrator\/me has no access to the cluster, .* Assume .*role\/platform\/break-glass/,
    ),
  });
  expect(terraform.calls()).toEqual([]);
  expect(await apply(['local', 'network'], { role: 'administrator' })).toMatchObject({ status: 0 });
  expect(await apply(['local', 'platform'])).toMatchObject({ status: 0 });
  const once = ['init', 'apply'];
  expect(terraform.calls().map(({ args }) => args[0])).toEqual([...once, ...once]);
}, 120_000);

const applied = (terraform: ReturnType<typeof fakeTerraform>) =>
  terraform.calls().some(({ args }) => args[0] === 'apply');

test('a resource that holds data is deleted only if its construct path is approved', async () => {
  const deleting = planOf('seal').resource_changes!.map((one) => ({
    ...one,
    change: { ...one.change, actions: ['delete'], after: null },
  }));
  const terraform = fakeTerraform(folder, { show: [JSON.stringify({ resource_changes: deleting }), 0] });
  const dev = { account: '333344445555' };
  const { status, stderr } = await apply(['dev', 'seal'], dev);
  expect([status, applied(terraform)]).toEqual([1, false]);
  expect(stderr).toContain('would delete or replace seal/unseal-key, with all data.');
  expect(await apply(['dev', 'seal', '--approve', 'seal/unseal-key'], dev)).toMatchObject({ status: 0 });
  expect(applied(terraform)).toBe(true);
}, 120_000);

test('if somebody else applies the same stack, one sentence says who, and how to go on', async () => {
  const lock =
    'Error: Error acquiring the state lock\nLock Info:\n  ID:        4f2a\n  Path:      x\n  Who:       ann@laptop\n';
  fakeTerraform(folder, { apply: [lock, 1] });
  const { status, stderr } = await apply(['local', 'seal']);
  expect(status).toBe(1);
  expect(stderr).toMatch(/local-seal: ann@laptop is working on it and has locked its state\. .* force-unlock 4f2a, /);
  expect(stderr).toContain('Applied no stacks of 1.');
}, 120_000);

test.each([
  ['local', '123456789012'],
  ['dev', '333344445555'],
])(
  'a stack of %s without changes says so',
  async (name, account) => {
    fakeTerraform(folder, { show: ['{"applyable":false}', 0], apply: ['No changes. Your infrastructure matches', 0] });
    expect((await apply([name, 'seal'], { account })).stderr).toContain(`${name}-seal: no changes`);
  },
  120_000,
);
