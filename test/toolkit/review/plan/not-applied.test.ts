import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { emulatedAccount } from '../../../../bench/emulated-account';
import { synthesize } from '../../../../synth/synthesize';
import { ApplyRecords } from '../../../../toolkit/review/plan/apply-records';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram } from '../../../cli/run-program';
import { restoreVariables } from '../../../conditions';
import { testContext } from '../../../context';
import { config, Folder, smallProject } from '../check/small-project';

const programs = new Folder();
const baseOutput = new Folder();
const bucket = '/strongroom-qa-state-444455556666';
const stateOf = (part: string) => `${bucket}/qa/qa-${part}/terraform.tfstate`;
const state = JSON.stringify({ resources: [{ mode: 'managed', type: 'vault_mount', instances: [{}] }] });
const unchanged = () =>
  smallProject({
    '.gitignore': 'node_modules\ncdktf.out\n.strongroom\n',
    // The base branch copies its stacks, which is faster than a synthesis.
    'cdktf.json': JSON.stringify({ app: `cp -R ${baseOutput.root} "$CDKTF_OUTDIR"` }),
  }).commit();
const revoked = () =>
  unchanged().replace(
    config,
    'key.grantRead(till)',
    "kv.secret('pin', { fields: { pin: random(32) } }).grantRead(till)",
  );
let aws: Awaited<ReturnType<typeof emulatedAccount>>;
let applied: typeof aws.objects;

const run = (project: Folder, command: string) =>
  project.inside('.', () =>
    runProgram(command.split(' '), {
      ...aws.variables,
      ...{ PATH: `${programs.root}:${process.env['PATH']}`, CDKTF_OUTDIR: '', VAULT_ADDR: aws.url, VAULT_TOKEN: '' },
    }),
  );
const notApplied = async (project: Folder, options = '') => {
  const { stdout } = await run(project, `plan qa seal --affected --json${options}`);
  return JSON.parse(stdout).notApplied.map(({ part, reason }: Record<string, string>) => `${part} ${reason}`);
};

beforeAll(async () => {
  aws = await emulatedAccount('444455556666');
  fakeTerraform(programs.root);
  await unchanged().inside('.', async () => {
    const { stacks, environments, write } = synthesize();
    write();
    cpSync(join(stacks[0]!.directory, '../..'), baseOutput.root, { recursive: true });
    for (const { part } of stacks) aws.put(stateOf(part), state);
    const before = { ...process.env };
    Object.assign(process.env, aws.variables);
    const records = new ApplyRecords({ ...testContext(), environment: environments[0]! }, stacks);
    for (const stack of stacks) await records.record(stack, await records.inputsOf(stack));
    restoreVariables(before);
  });
  applied = new Map(aws.objects);
});
beforeEach(() => {
  aws.objects.clear();
  for (const [path, object] of applied) aws.objects.set(path, object);
});
afterAll(() => aws.stop());

test('a pull request shows a revocation in a stack that the pipeline does not apply', async () => {
  const { status, stdout } = await run(revoked(), 'plan qa seal --since main --affected --comment');
  expect(stdout).toContain('### 2 stacks are not applied;');
  expect(stdout).toContain('- `tenant-shop`: has changed');
  expect(stdout).toMatch(/Loses access to Vault\*\*\n\n- `till`: read on `shop\/data\/key`/);
  expect(stdout).toContain('(vault_policy): policy');
  expect(status).toBe(0);
});

test('without a token for Vault, the plan of a tenant fails, and its revocation is shown', async () => {
  const { status, stdout } = await run(revoked(), 'plan qa --since main --affected');
  expect(stdout).toMatch(/tenant-shop: has changed.*Loses access to Vault\n {2}till: read on shop\/data\/key/s);
  expect(status).toBe(1);
});

test('after the merge, the summary names the stack, and the selected stacks are applied', async () => {
  const project = revoked().commit();
  const { status, stdout } = await run(project, 'plan qa seal --save --json');
  expect(status).toBe(0);
  project.write({ 'reviews/qa.json': stdout });
  const summary = (await run(project, 'ci summary reviews')).stdout;
  expect(summary).toMatch(/`tenant-shop`: has changed.*`npx strongroom plan qa tenant-shop operations`/s);
  expect((await run(project, 'ci summary reviews --changed')).stdout).toBe('[]\n');
  expect(await run(project, 'apply qa seal --saved --yes')).toMatchObject({ status: 0 });
});

test('a renamed tenant is a new stack, and a removed one until it is destroyed', async () => {
  const project = unchanged().replace(config, "['shop']", "['store']").replace(config, 'shop: Shop', 'store: Shop');
  expect(await notApplied(project)).toEqual(expect.arrayContaining(['tenant-store new', 'tenant-shop removed']));
  aws.put(stateOf('tenant-shop'), '{"resources":[]}');
  expect(await notApplied(project)).not.toContain('tenant-shop removed');
});

test.each<[string, () => unknown, string[]]>([
  ['is applied', () => {}, []],
  ['has no state', () => aws.objects.delete(stateOf('tenant-shop')), ['tenant-shop new']],
  ['has no record', () => aws.objects.delete(`${bucket}/_applied/qa-tenant-shop.json`), ['tenant-shop unknown']],
  ['was applied by Terraform alone', () => aws.put(stateOf('tenant-shop'), state), ['tenant-shop unknown']],
  ['has a damaged state', () => aws.put(stateOf('tenant-shop'), '{'), ['tenant-shop unknown']],
])('a stack that is the same as in the base, and %s', async (_, event, expected) => {
  event();
  expect(await notApplied(unchanged(), ' --since main')).toEqual(expected);
});
