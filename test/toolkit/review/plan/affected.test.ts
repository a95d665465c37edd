import { emulatedAccount } from '../../../../bench/emulated-account';
import type { Review } from '../../../../toolkit/review/plan/review';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram } from '../../../cli/run-program';
import { config, Folder, smallProject } from '../check/small-project';

const parts = ['network', 'seal', 'cluster', 'tenant-shop'];
const programs = new Folder();
const ignored = { '.gitignore': 'node_modules\ncdktf.out\n.strongroom\n' };
const stateOf = (part: string) => `/strongroom-qa-state-444455556666/qa/qa-${part}/terraform.tfstate`;
let aws: Awaited<ReturnType<typeof emulatedAccount>>;

const run = (project: Folder, ...args: readonly string[]) =>
  project.inside('.', () =>
    runProgram(args, {
      ...aws.variables,
      ...{ PATH: `${programs.root}:${process.env['PATH']}`, CDKTF_OUTDIR: '' },
      ...{ VAULT_ADDR: aws.url, VAULT_TOKEN: 'of-this-test' },
    }),
  );
const planned = async (project: Folder, ...names: readonly string[]) => {
  const { stacks, leftOut }: Review = JSON.parse(
    (await run(project, 'plan', 'qa', ...names, '--affected', '--json')).stdout,
  );
  return { stacks: stacks.map(({ part, afterWave }) => `${part}${afterWave ? ' waits' : ''}`), leftOut };
};

beforeAll(async () => {
  aws = await emulatedAccount('444455556666');
  for (const part of parts) aws.put(stateOf(part), '{}');
  fakeTerraform(programs.root);
  expect(await run(smallProject(ignored), 'apply', 'qa', ...parts, '--yes')).toMatchObject({ status: 0 });
});
afterAll(() => aws.stop());

test('a change is planned with the stacks that read its outputs, and with those that were never applied', async () => {
  const project = smallProject(ignored).replace(config, "nat: 'single'", "nat: 'perAz'");
  expect(await planned(project, ...parts, 'snapshots')).toEqual({
    stacks: ['network', 'cluster', 'snapshots'],
    leftOut: ['qa-seal', 'qa-tenant-shop'],
  });
});

test('a tenant waits for the replacement of an object that it finds by name', async () => {
  const change = {
    actions: ['delete', 'create'],
    before: { path: 'shop' },
    after: { path: 'shop' },
    after_unknown: {},
  };
  const plan = { resource_changes: [{ address: 'vault_mount.shared', type: 'vault_mount', change }] };
  fakeTerraform(programs.root, { show: [JSON.stringify(plan), 0] });
  expect((await planned(smallProject(ignored), 'vault', 'tenant-shop')).stacks.sort()).toEqual([
    'tenant-shop waits',
    'vault',
  ]);
});

test('the review of one tenant is saved and applied, and says how many stacks it leaves out', async () => {
  const project = smallProject(ignored).replace(config, 'key.grantRead(till)', 'key.grantRotate(till)').commit();
  const terraform = fakeTerraform(programs.root);
  const save = () => run(project, 'plan', 'qa', ...parts, '--affected', '--save', '--comment');
  const apply = () => run(project, 'apply', 'qa', ...parts, '--saved', '--yes');
  expect((await save()).stdout).toContain('in the plan, 0 of 4 stacks change, 3 left out as not affected\n');
  expect(await apply()).toMatchObject({ status: 0, stdout: '3 stacks left out as not affected.\n' });
  expect(new Set(terraform.calls().map(({ cwd }) => cwd.split('/').at(-1)))).toEqual(new Set(['qa-tenant-shop']));

  expect((await save()).stdout).toMatch(/4 left out as not affected.*apply qa --saved --digest/s);
  // Somebody else applies a stack after the review.
  aws.put(stateOf('seal'), '{}');
  expect(await apply()).toMatchObject({ status: 2, stdout: expect.stringContaining('No plan is saved of qa-seal.') });
});
