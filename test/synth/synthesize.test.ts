import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { SecurityGroup, type SecurityGroupConfig } from '@cdktf/provider-aws/lib/security-group';
import { App, Lazy, LocalBackend, TerraformIterator, TerraformStack, TerraformVariable } from 'cdktf';
import { Construct } from 'constructs';
import { prod } from '../../environments/prod';
import { addStacks } from '../../stacks/environment-stacks';
import { synthesizeApp } from '../../synth/synthesize-app';
import { example, loadEnvironments } from '../example/project';

const outdir = mkdtempSync(join(tmpdir(), 'strongroom-synthesize-'));
afterAll(() => rmSync(outdir, { recursive: true }));
const environments = loadEnvironments([prod]);
const add = (app: App) => addStacks(app, environments[0]!, example);
const read = (folder: string, file: string) => readFileSync(join(folder, file), 'utf8');
const contentOf = (folder: string, file: string) =>
  file.endsWith('.json') ? JSON.parse(read(folder, file)) : read(folder, file);

/** Resources with each feature that environments do not use. */
function addRareFeatures(app: App): void {
  const stack = new TerraformStack(app, 'prod-rare');
  new LocalBackend(stack, { path: 'state' });
  new AwsProvider(stack, 'aws');
  const ports = TerraformIterator.fromList(new TerraformVariable(stack, 'ports', {}).listValue);
  const group = (id: string, config: SecurityGroupConfig = {}) => new SecurityGroup(stack, id, config);
  group('none', { count: 0 });
  group('each', { forEach: ports });
  group('dynamic', { ingress: ports.dynamic({ protocol: ports.value }) });
  group('provisioned', { provisioners: [{ type: 'local-exec', command: 'true' }] });
  group('connected', { connection: { type: 'ssh', host: 'example.org' } });
  group('imported').importFrom('sg-1');
  group('moved').moveFromId('aws_security_group.old');
  const nested = new Construct(stack, 'nested');
  const late = () => (nested.node.children[0] ?? new SecurityGroup(nested, 'late')) as SecurityGroup;
  group('lazy', { name: Lazy.stringValue({ produce: () => late().id }) });
  group('same.id', { name: 'one' });
  group('sameid', { description: 'two' });
  group('overridden').addOverride('name', 'other');
}

test.each([
  ['an environment', add, 12],
  ['rare features', addRareFeatures, 1],
])('we write the same files as CDKTF for %s', (name, add, fewerFiles) => {
  const [ours, theirs] = [join(outdir, `${name} ours`), join(outdir, `${name} theirs`)];
  synthesizeApp(environments, add, ours).write();
  const app = new App({ outdir: theirs });
  add(app);
  app.synth();
  const files = readdirSync(theirs, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name).slice(theirs.length + 1));
  expect(files.length).toBeGreaterThan(fewerFiles);
  for (const file of files) expect(contentOf(ours, file)).toEqual(contentOf(theirs, file));
});

test('a stack has its environment, part, folder and dependencies', () => {
  const { stacks } = synthesizeApp(environments, add, outdir);
  expect(stacks.find(({ name }) => name === 'prod-vault-server')).toMatchObject({
    environment: { name: 'prod', production: true },
    part: 'vault-server',
    dependencies: ['prod-platform', 'prod-cluster', 'prod-seal', 'prod-snapshots'],
    directory: join(outdir, 'stacks/prod-vault-server'),
  });
});

test('a stack without an environment is refused', () => {
  const foreign = (app: App) => new TerraformStack(app, 'production-vault');
  expect(() => synthesizeApp(environments, foreign)).toThrow(
    "production-vault: the name of a stack begins with its environment's name",
  );
});

test('a synthesis replaces only its own files, and removes those of deleted stacks', () => {
  const folder = join(outdir, 'kept');
  mkdirSync(join(folder, 'stacks/prod-gone'), { recursive: true });
  mkdirSync(join(folder, 'stacks/prod-seal/.terraform'), { recursive: true });
  for (const file of ['prod-gone/cdk.tf.json', 'prod-seal/plan', 'prod-seal/cdk.tf.json']) {
    writeFileSync(join(folder, 'stacks', file), '');
  }
  synthesizeApp(environments, add, folder).write();
  expect(existsSync(join(folder, 'stacks/prod-gone'))).toBe(false);
  expect(readdirSync(join(folder, 'stacks/prod-seal')).sort()).toEqual(['.terraform', 'cdk.tf.json', 'plan']);
  expect(read(folder, 'stacks/prod-seal/cdk.tf.json')).toContain('aws_kms_key');
});
