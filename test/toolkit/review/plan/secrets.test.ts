import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { terminalText } from '../../../../cli/review/plan-text';
import { synthesizeOne } from '../../../../synth/synthesize';
import type { SynthesizedElement } from '../../../../synth/synthesized-stack';
import type { Plan, ResourceChange } from '../../../../toolkit/clients/terraform';
import { comment } from '../../../../toolkit/review/plan/comment';
import { review } from '../../../../toolkit/review/plan/review';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram, SECRET } from '../../../cli/run-program';
import { awsStub } from '../../../servers/aws-stub';
import { planOf } from './plans';

/** Replaces every string and number, and adds arguments that hold secrets. */
const planted = (value: unknown, side: string): unknown => {
  if (Array.isArray(value)) return value.map((item) => planted(item, side));
  if (typeof value !== 'object' || value === null) return typeof value === 'boolean' ? value : `${SECRET}-${side}`;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, planted(item, side)]));
};

const hidden = (side: string) =>
  planted(
    { data_json: '', password: '', credentials: { token: '' }, user_data: '', values: [''], secret_id: '' },
    side,
  );

/** An update of everything. What says who has access stays as it is, with secrets around it. */
const changeOf = ({ type, address, config }: SynthesizedElement, actions: readonly string[]): ResourceChange => {
  const side = (name: string) => {
    const comment = `# ${SECRET}-${name}\npath "kv/data/${name}" {\n  capabilities = ["read"]\n  allowed_parameters = { "x" = ["${SECRET}-${name}"] }\n}\n`;
    const policy = type === 'vault_policy' ? { policy: `${comment}${config['policy']}` } : {};
    const known = type.startsWith('vault_') ? config : planted(config, name);
    return { ...(known as object), ...policy, ...(hidden(name) as object) };
  };
  const change = {
    actions,
    before: side('before'),
    after: side('after'),
    after_unknown: { [SECRET]: false, id: true },
  };
  return { address, type, change: { ...change, replace_paths: [['values', SECRET]] } };
};

const everywhere = (plan: Plan): Plan =>
  Object.assign(plan, {
    variables: { token: { value: SECRET } },
    planned_values: { outputs: { token: { value: SECRET } } },
    prior_state: { values: { root_module: { resources: [{ values: { password: SECRET } }] } } },
    configuration: { root_module: { resources: [{ expressions: { password: { constant_value: SECRET } } }] } },
    resource_drift: [{ change: { before: { password: SECRET }, after: { password: SECRET } } }],
    output_changes: { token: { actions: ['update'], before: SECRET, after: SECRET } },
  });

test.each([[['update']], [['delete', 'create']]])('no value of a plan that does %j to everything leaves', (actions) => {
  const { stacks } = synthesizeOne('dev');
  const planned = stacks.map((stack) => {
    const plan = everywhere({ resource_changes: stack.allResources().map((one) => changeOf(one, actions)) });
    return [stack.name, { plan }] as const;
  });
  const result = review(stacks, new Map(planned));
  expect(result.accessUnknown).toEqual([]);
  expect(result.gains.length).toBeGreaterThan(0);
  expect(result.stacks.flatMap(({ changes }) => changes).length).toBeGreaterThan(400);
  expect(JSON.stringify(result) + terminalText(result)).not.toContain(SECRET);
  if (actions.length === 1) expect(comment(result)).not.toContain(SECRET);
});

describe('strongroom plan', () => {
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: folder, encoding: 'utf8' }).trim();
  git('init', '--quiet');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '--allow-empty', '-m', 'test');
  const commit = git('rev-parse', 'HEAD');
  afterAll(() => rmSync(folder, { recursive: true }));
  const plan = async (outputs: Parameters<typeof fakeTerraform>[1], ...options: readonly string[]) => {
    fakeTerraform(folder, outputs);
    const identity = '<Account>123456789012</Account><Arn>arn:aws:sts::123456789012:assumed-role/plan/me</Arn>';
    const body = `<R><GetCallerIdentityResult>${identity}</GetCallerIdentityResult></R>`;
    const saved = `PUT /strongroom-local-plans-123456789012/${commit}.json`;
    const aws = await awsStub(() => ({ GetCallerIdentity: { body }, [saved]: {} }));
    const variables = {
      ...{ CDKTF_OUTDIR: join(folder, 'cdktf.out'), PATH: `${folder}:${process.env['PATH']}`, VAULT_TOKEN: '' },
      // Plans are saved for a commit without changes, which this checkout may not have.
      ...{ GIT_DIR: join(folder, '.git'), GIT_WORK_TREE: folder },
      ...{ AWS_ENDPOINT_URL: aws.url, AWS_ACCESS_KEY_ID: SECRET, AWS_SECRET_ACCESS_KEY: SECRET },
    };
    try {
      return await runProgram(['plan', 'local-seal', ...options], variables);
    } finally {
      await aws.stop();
    }
  };
  const withSecrets = JSON.stringify(everywhere(planOf('seal')));

  test('exits with 0 if there is nothing to do, and with 2 if there is', async () => {
    expect(await plan({})).toMatchObject({ status: 0, stdout: expect.stringContaining('0 of 1 stack change') });
    const { status, stdout } = await plan({ show: [withSecrets, 0] }, '--json');
    expect([status, JSON.parse(stdout).stacks[0].changes.length]).toEqual([2, 2]);
  }, 180_000);

  // Every run searches the output for the secrets.
  test.each(['--save', '--save --json', '--save --comment'])(
    'plan %s prints the digest of plans with secrets',
    async (options) => {
      const { status, stdout } = await plan({ show: [withSecrets, 0] }, ...options.split(' '));
      expect([status, stdout]).toEqual([2, expect.stringMatching(/(--digest |"local": ")[\da-f]{32}\b/)]);
    },
  );

  test.each([
    ['an error of Terraform', { plan: [`Error: ${SECRET}`, 1] }],
    ['a provider that is missing', { init: [`provider ${SECRET} was not found`, 1] }],
    ['a truncated plan', { show: [`${SECRET}${withSecrets.slice(0, 500)}`, 0] }],
  ] as const)('exits with 1 after %s, and does not quote it', async (_, outputs) => {
    expect(await plan(outputs)).toMatchObject({ status: 1, stdout: expect.stringContaining('local-seal.log') });
  });

  test("shows Terraform's error on the terminal, and only the missing login in the review", async () => {
    const { stdout, stderr } = await plan({ plan: ['  + a = "planned"\nError: No valid credential sources found', 1] });
    expect(stderr).toContain('Error: No valid credential sources found');
    expect(stdout).toMatch(/login\s+to\s+AWS\s+is\s+missing/);
    expect(stdout).not.toContain('No valid credential');
    expect(stdout + stderr).not.toContain('"planned"');
  });

  test('keeps no plan on the disk', async () => {
    await plan({ show: [withSecrets, 0] });
    expect(existsSync('.strongroom/logs/local-seal.plan.json')).toBe(false);
    expect(readdirSync(join(folder, 'cdktf.out/stacks/local-seal'))).toEqual(['.terraform.lock.hcl', 'cdk.tf.json']);
  });
});
