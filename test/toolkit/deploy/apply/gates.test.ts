// Each refusal of `apply` comes before the change that it prevents. The stacks are empty, and Terraform does not run.
import { join } from 'node:path';
import { emulatedAccount } from '../../../../bench/emulated-account';
import type { Guardrail } from '../../../../config/guardrail';
import { stateBucket, stateKey } from '../../../../stacks/names';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { type Plan, Terraform } from '../../../../toolkit/clients/terraform';
import type { EnvironmentContext } from '../../../../toolkit/context';
import { type ApplyOptions, apply } from '../../../../toolkit/deploy/apply/apply';
import { Identity } from '../../../../toolkit/identity';
import { recordText } from '../../../../toolkit/project/generated/address-record';
import { currentCommit, savePlans } from '../../../../toolkit/review/plan/saved-plans';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { useAws } from '../../../cli/use-aws';
import { FakeIo } from '../../../context';
import { smallProject, trial } from '../../../small-project';
import { Folder } from '../../review/check/small-project';

const files = { 'main.ts': '', 'addresses.json': recordText({ fields: {}, environments: {} }) };
const folder = new Folder().write({ ...files, 'stack/cdk.tf.json': '{}' }).commit();
const project = { ...smallProject(), root: folder.root };
const environment = { ...project.environments[0]!, disposable: false };
const commit = currentCommit(project);

function stackOf(part: string, json = {}, provider?: string) {
  const name = `trial-${part}`;
  const s3 = {
    bucket: stateBucket(environment),
    key: stateKey(environment, name),
    encrypt: true,
    kms_key_id: 'key',
    use_lockfile: true,
  };
  const required_providers = provider && { [provider]: { source: `hashicorp/${provider}`, version: '1.0.0' } };
  return new SynthesizedStack(
    { name, environment, dependencies: [], directory: join(folder.root, 'stack') },
    { terraform: { backend: { s3 }, required_providers }, ...json },
  );
}

function planTo(action: string, address: string): Plan {
  const change = { actions: [action], before: null, after: null, after_unknown: {} };
  return { resource_changes: [{ address, type: address.split('.')[0]!, change }] };
}
const createsRoute = planTo('create', 'aws_route.out');
const deletesKey = planTo('delete', 'aws_kms_key.unseal');

let aws: Awaited<ReturnType<typeof emulatedAccount>>;
beforeAll(async () => {
  fakeTerraform(folder.root);
  aws = await emulatedAccount(trial.account);
});
afterAll(() => aws.stop());
useAws(() => aws.url);

let io: FakeIo;
let context: EnvironmentContext;
let newPlan: Plan;
/** Output of Terraform, if it fails to apply a saved plan. */
let failure: string | undefined;
let applied: string[];
beforeEach(() => {
  process.env['PATH'] = `${folder.root}:${process.env['PATH']}`;
  folder.write(files);
  aws.objects.clear();
  io = new FakeIo();
  newPlan = createsRoute;
  failure = undefined;
  applied = [];
  const stacks = [stackOf('bootstrap'), stackOf('network'), stackOf('seal'), stackOf('shop', {}, 'vault')];
  context = { project, environment, stacks, io, identity: new Identity(aws.variables), writeStacks: jest.fn() };

  let isSaved = false;
  const initialized = new Set<string>();
  const terraform = Terraform.prototype;
  jest.spyOn(terraform, 'init').mockImplementation(async ({ name }) => {
    expect(context.writeStacks).toHaveBeenCalled();
    initialized.add(name);
  });
  jest.spyOn(terraform, 'withPlan').mockImplementation(({ name }, use, file) => {
    expect(initialized).toContain(name);
    isSaved = file !== undefined;
    return use(file ? JSON.parse(String(file)) : newPlan, 'unused');
  });
  jest.spyOn(terraform, 'applyPlanned').mockImplementation(async ({ name }) => {
    if (isSaved && failure) throw new Error('Terraform failed.', { cause: failure });
    applied.push(`${name}: ${isSaved ? 'saved' : 'new'} plan`);
  });
  jest.spyOn(terraform, 'apply').mockImplementation(async ({ name }) => {
    applied.push(`${name}: no plan`);
    return true;
  });
});

const run = (options: ApplyOptions = {}, other: Partial<EnvironmentContext> = {}) =>
  apply({ ...context, ...other }, { yes: true, ...options });

/** Returns the errors of an apply that must change nothing. */
async function refusalOf(...args: Parameters<typeof run>) {
  const message = await run(...args).then(
    () => 'not refused',
    (error: Error) => error.message,
  );
  expect(applied).toEqual([]);
  return [...io.failures, message].join('\n');
}

function save(plans: Readonly<Record<string, Plan>>, other = {}) {
  const entries = Object.entries(plans).map(
    ([part, plan]) => [`trial-${part}`, Buffer.from(JSON.stringify(plan))] as const,
  );
  return savePlans(context, commit, { files: new Map(entries), inputs: {}, leftOut: [], ...other });
}

test('the stack bootstrap is never applied, and a stack inside Vault only with a token', async () => {
  expect(await run()).toMatchObject({ needLogin: ['trial-shop'] });
  await run({ parts: ['shop'] }, { identity: context.identity.with({ VAULT_TOKEN: 'token' }) });
  expect(applied).toEqual(['trial-network: new plan', 'trial-seal: new plan', 'trial-shop: new plan']);
});

test.each([
  [{ parts: ['network', 'sael'] }, "has no stack 'sael'"],
  [{ parts: ['network', 'shop'] }, 'trial-shop is inside Vault.'],
  [{ digest: 'abc' }, 'Add --saved.'],
  [{ saved: true }, 'has no saved plans'],
])('the options %j are refused', async (options, sentence) => {
  expect(await refusalOf(options)).toContain(sentence);
});

test('a finding of a guardrail stops all stacks, unless its stack is not selected', async () => {
  const stacks = [stackOf('network'), stackOf('seal', { resource: { aws_kms_key: { unseal: {} } } })];
  expect(await refusalOf({}, { stacks })).toMatch(/^Nothing was applied\.\nSR-\S+ trial-seal/);
  await run({ parts: ['network'] }, { stacks });
  expect(applied).toEqual(['trial-network: new plan']);
});

test('a guardrail of the project also stops saved plans', async () => {
  const guardrail: Guardrail = {
    id: 'ACME-01',
    title: 'Nothing changes',
    why: 'It is a holiday.',
    check: (at) => [{ at, fix: 'wait' }],
  };
  await save({ seal: createsRoute });
  expect(await refusalOf({ saved: true }, { project: { ...project, guardrails: [guardrail] } })).toContain(
    'ACME-01 trial-seal',
  );
});

test('a change that the record refuses is not applied', async () => {
  folder.write({ 'addresses.json': recordText({ fields: {}, environments: { old: {} } }) });
  expect(await refusalOf()).toContain('The environment is removed.');
});

test('a login to another account is refused', async () => {
  expect(await refusalOf({}, { environment: { ...environment, account: '111122223333' } })).toContain(trial.account);
});

test('a missing Terraform is refused', async () => {
  process.env['TERRAFORM_BINARY_NAME'] = join(folder.root, 'missing');
  expect(await refusalOf()).toContain('is not a program of Terraform');
});

test('a stack in the cluster needs the role of an administrator', async () => {
  const withEntry = (entry: object) => {
    const role = (name: string) => ({ principal_arn: `arn:aws:iam::${trial.account}:role/${name}` });
    const aws_eks_access_entry = { admin: role('admin'), ci: { ...role('ci'), ...entry } };
    return {
      stacks: [stackOf('cluster', { resource: { aws_eks_access_entry } }), stackOf('apps', {}, 'kubernetes')],
    };
  };
  expect(await refusalOf({ parts: ['apps'] }, withEntry({ kubernetes_groups: ['readers'] }))).toContain(
    'has no access to the cluster',
  );
  await run({ parts: ['apps'] }, withEntry({}));
  expect(applied).toEqual(['trial-apps: new plan']);
});

test('an existing cluster needs no access entry in the program', async () => {
  const stack = stackOf('apps', {}, 'kubernetes');
  const existing = { ...environment.existing, cluster: { name: 'shared' } } as typeof environment.existing;
  await run(
    {},
    { stacks: [new SynthesizedStack({ ...stack, environment: { ...environment, existing } }, stack.json)] },
  );
  expect(applied).toEqual(['trial-apps: new plan']);
});

test('a stack whose providers cannot be installed is not planned', async () => {
  jest.spyOn(Terraform.prototype, 'init').mockRejectedValue(new Error('Wrong checksum.'));
  expect(await refusalOf()).toContain('Wrong checksum.\nApplied no stacks of 2.');
});

test('the cluster is not applied if the present size of Vault cannot be read', async () => {
  aws.denied.add(`GET /${stateBucket(environment)}/${stateKey(environment, 'trial-vault-server')}`);
  expect(await refusalOf({}, { stacks: [stackOf('cluster')] })).toContain(stateBucket(environment));
});

test('by default, the user must type the name of the environment', async () => {
  await expect(apply(context)).rejects.toThrow('add --yes.');
  expect(await refusalOf({ yes: false }, { io: new FakeIo(['yes']) })).toContain('you did not confirm');
  const confirming = new FakeIo(['trial']);
  await run({ yes: false, parts: ['seal'] }, { io: confirming });
  expect(confirming.messages.join()).toContain('trial-seal');
  expect(applied).toEqual(['trial-seal: new plan']);
});

test('only a disposable environment loses data without an approval', async () => {
  newPlan = deletesKey;
  expect(await refusalOf({ parts: ['seal'] })).toContain('add --approve seal/unseal.');
  await save({ seal: deletesKey });
  for (const saved of [false, true])
    await run({ parts: ['seal'], saved }, { environment: { ...environment, disposable: true } });
  expect(applied).toEqual(['trial-seal: no plan', 'trial-seal: saved plan']);
});

test.each([false, true])('a plan that sends a missing secret is refused (disposable: %s)', async (disposable) => {
  const variable = { key: { ephemeral: true, sensitive: true, default: null } };
  const stacks = [stackOf('shop', { variable, resource: { aws_thing: { app: { key_wo: `\${var.key}` } } } })];
  newPlan = planTo('create', 'aws_thing.app');
  expect(await refusalOf({}, { stacks, environment: { ...environment, disposable } })).toContain(
    'no value in TF_VAR_key.',
  );
});

describe('saved plans', () => {
  test('are applied as they are, and a stack without a plan is not applied', async () => {
    const digest = await save({ seal: createsRoute });
    expect(await run({ saved: true, digest })).toMatchObject({ applied: ['trial-seal'], needPlan: ['trial-network'] });
    expect(applied).toEqual(['trial-seal: saved plan']);
  });

  test.each(['abc', ''])("are refused with the wrong digest '%s'", async (digest) => {
    await save({ seal: createsRoute });
    expect(await refusalOf({ saved: true, digest })).toContain('saved again after the review');
  });

  test('are refused if a file differs from the commit', async () => {
    await save({ seal: createsRoute });
    folder.write({ 'main.ts': 'changed' });
    expect(await refusalOf({ saved: true })).toContain('there are changes (M main.ts)');
  });

  test('are all refused if one needs a token for Vault', async () => {
    await save({ seal: createsRoute, shop: {} });
    expect(await refusalOf({ saved: true })).toContain('the saved plan of trial-shop needs a token');
  });

  test('are all checked before the first is applied', async () => {
    await save({ network: createsRoute, seal: deletesKey });
    expect(await refusalOf({ saved: true })).toContain('add --approve seal/unseal.\nNothing was applied.');
    await run({ saved: true, approve: ['seal/unseal'] });
    expect(applied).toEqual(['trial-network: saved plan', 'trial-seal: saved plan']);
  });

  test.each(['Saved plan is stale', 'Saved plan does not match the given state'])(
    'are replaced only by a reviewed plan after "%s"',
    async (output) => {
      await save({ seal: createsRoute });
      failure = output;
      newPlan = planTo('create', 'aws_route.other');
      expect(await refusalOf({ saved: true })).toMatch(/Not reviewed:\n.*other/);
      newPlan = createsRoute;
      await run({ saved: true });
      expect(applied).toEqual(['trial-seal: new plan']);
    },
  );

  test('are not replaced after another failure, which names the stacks that are done', async () => {
    await save({ network: { applyable: false }, seal: createsRoute });
    failure = 'AccessDenied';
    expect(await refusalOf({ saved: true })).toContain('Terraform failed.\nApplied 1 stack of 2: trial-network.');
  });

  test('leave out a stack only if the review did, and its last plan had the present inputs', async () => {
    aws.put(`/${stateBucket(environment)}/${stateKey(environment, 'trial-seal')}`, '{"resources":[]}');
    const parts = ['seal'];
    const needPlan = async (leftOut = ['trial-seal']) => {
      await save({}, { leftOut });
      return (await run({ parts, saved: true })).needPlan;
    };
    const applyOlderPlan = async () => {
      await save({ seal: createsRoute }, { inputs: { 'trial-seal': { files: 'older', reads: 'older' } } });
      await run({ parts, saved: true });
    };
    newPlan = { applyable: false };
    await run({ parts });
    expect([await needPlan(), await needPlan([])]).toEqual([[], ['trial-seal']]);
    await applyOlderPlan();
    expect(await needPlan()).toEqual(['trial-seal']);
    failure = 'Saved plan is stale';
    await applyOlderPlan();
    expect(await needPlan()).toEqual([]);
  });
});
