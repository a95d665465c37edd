import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadEnvironments } from '../example/project';
import { runProgram } from './run-program';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const outdir = join(folder, 'cdktf.out');
const node = (program: string, environment: Record<string, string> = {}) =>
  spawnSync(process.execPath, ['-r', 'tsx/cjs', ...program.split(' ')], {
    encoding: 'utf8',
    env: { ...process.env, CDKTF_OUTDIR: outdir, ...environment },
  });
const strongroom = (command: string) => runProgram(command.split(' '), { CDKTF_OUTDIR: outdir });

test.each(['main.ts', 'cli/bin.js synth'])('%s reports a mistake in one line, and writes no files', (program) => {
  const { status, stderr, stdout } = node(program, { STRONGROOM_CHARTS: '/no/such/folder' });
  expect(stderr.trim()).toBe(
    "STRONGROOM_CHARTS: '/no/such/folder' is not a folder of charts. Create it, or unset the variable.",
  );
  expect([status, stdout, existsSync(outdir)]).toEqual([1, '', false]);
});

test('for an unknown environment, the error lists the existing ones', async () => {
  const { status, stderr } = await strongroom('synth --env nope');
  const names = loadEnvironments().map(({ name }) => name);
  expect(stderr.trim()).toBe(`There is no environment 'nope'. Use ${names.join(', ')}.`);
  expect(status).toBe(1);
});

test.each([
  ['synth --env prdo', "There is no environment 'prdo'. Did you mean prod?"],
  ['plan prod-netwrok', "There is no environment or stack 'prod-netwrok'. Did you mean prod-network?"],
  ['apply prod plattform', "prod has no stack 'plattform' to apply. Did you mean platform?"],
])('%s: the error has the name that was probably meant', async (command, error) => {
  expect((await strongroom(command)).stderr.trim()).toBe(error);
});

test('a reader that ends first, such as head, causes no error', () => {
  const command = `${process.execPath} cli/bin.js --help | true`;
  expect(spawnSync('sh', ['-c', command], { encoding: 'utf8' })).toMatchObject({ stderr: '', status: 0 });
});

test('the report for machines is JSON and nothing else, also for one environment', async () => {
  const { status, stdout } = await strongroom('synth --json --env prod');
  const [prod, ...others] = JSON.parse(stdout);
  expect(others).toEqual([]);
  expect(prod).toMatchObject({ name: 'prod', findings: [] });
  expect(prod.stacks[0]).toMatchObject({
    name: 'prod-bootstrap',
    wave: 1,
    json: join(outdir, 'stacks/prod-bootstrap/cdk.tf.json'),
  });
  expect(status).toBe(0);
});

test('the summary of five environments fits one screen, and names the commands that show more', async () => {
  const { stdout } = await strongroom('synth');
  const lines = stdout.replaceAll(outdir, 'cdktf.out').trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(lines.join(' ')).toMatch(/expected of break-glass, ci-apply.*npx strongroom access.*synth --details/);
});
