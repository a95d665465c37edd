import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { synthesize } from '../../../../synth/synthesize';
import { Deployment } from '../../../../toolkit/deploy/bootstrap/deployment';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { useAws } from '../../../cli/use-aws';
import { restoreAfterEach } from '../../../conditions';
import { targetOf } from '../../../context';
import { type AwsAnswers, awsStub, noSuchEntity } from '../../../servers/aws-stub';

restoreAfterEach();

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const { environments, stacks } = synthesize({ environment: 'dev', outdir: join(folder, 'cdktf.out') });
const stack = stacks.find(({ name }) => name === 'dev-bootstrap')!;
const noBucket = { status: 404, body: '<Error><Code>NoSuchBucket</Code></Error>' };
const resource = (type: string, status?: string) => {
  const name = stack.resources(type)[0]!.address.slice(type.length + 1);
  return { mode: 'managed', type, name, instances: [status ? { status } : {}] };
};

let stub: Awaited<ReturnType<typeof awsStub>>;
let terraform: ReturnType<typeof fakeTerraform>;
let deployment: Deployment;
let path: string | undefined;
let stored: object | undefined;
let provider: AwsAnswers[string];
beforeEach(async () => {
  provider = noSuchEntity;
  stored = undefined;
  stub = await awsStub(() => ({
    [`GET /${deployment.state.url.slice('s3://'.length)}`]: stored ? { body: stored } : noBucket,
    DescribeKey: { body: { KeyMetadata: { KeyId: 'key-1', KeyState: 'Enabled' } } },
    GetOpenIDConnectProvider: provider,
  }));
  deployment = new Deployment(targetOf(environments.find(({ name }) => name === 'dev')!), stack);
  mkdirSync(join(deployment.state.file, '..'), { recursive: true });
  rmSync(deployment.state.file, { force: true });
  terraform = fakeTerraform(folder);
  path = process.env['PATH'];
  process.env['PATH'] = `${folder}:${path}`;
});
useAws(() => stub.url);
afterEach(() => {
  process.env['PATH'] = path;
  return stub.stop();
});
afterAll(() => rmSync(folder, { recursive: true }));

const commands = () => terraform.calls().map(({ args }) => args.filter((arg) => !arg.startsWith('-')).join(' '));

test('a resource whose creation was interrupted is kept, not replaced', async () => {
  const resources = [resource('aws_kms_key'), resource('aws_s3_bucket', 'tainted')];
  writeFileSync(deployment.state.file, JSON.stringify({ serial: 1, lineage: 'one', resources }));
  await deployment.plan();
  const { address } = stack.resources('aws_s3_bucket')[0]!;
  expect(commands()).toEqual(['init', `untaint ${address}`, 'plan', 'show again.tfplan']);

  stored = { serial: 1, lineage: 'one', resources };
  await expect(deployment.plan()).rejects.toThrow(`Terraform would replace ${address}`);
});

test('what exists is imported, and one plan is enough', async () => {
  await deployment.plan();
  expect(commands()).toEqual(['init', 'plan', 'show again.tfplan']);
  const imports = JSON.parse(readFileSync(join(deployment.directory, 'imports.tf.json'), 'utf8')).import;
  expect(imports).toContainEqual({ to: stack.resources('aws_kms_key')[0]!.address, id: 'key-1' });
  expect(JSON.stringify(imports)).not.toContain('aws_s3_bucket');
});

test('an error of Terraform is reported, and the state stays', async () => {
  writeFileSync(deployment.state.file, JSON.stringify({ serial: 1, lineage: 'one', resources: [] }));
  const { address } = stack.resources('aws_iam_role')[0]!;
  appendFileSync(
    join(folder, 'terraform'),
    `if (args[0] === 'plan') {\n  console.log('Error: no credentials for "${address}"');\n  process.exit(1);\n}\n`,
  );
  await expect(deployment.plan()).rejects.toThrow('no credentials');
  expect(existsSync(deployment.state.file)).toBe(true);
});

describe('the identity provider for GitHub', () => {
  const providerOf = (environment: string, audience = 'sts.amazonaws.com') => {
    const tags = `<Tags><member><Key>environment</Key><Value>${environment}</Value></member></Tags>`;
    const result = `<ClientIDList><member>${audience}</member></ClientIDList>${tags}`;
    const name = 'GetOpenIDConnectProvider';
    return { body: `<${name}Response><${name}Result>${result}</${name}Result></${name}Response>` };
  };
  const planned = async () => {
    await deployment.plan();
    const { resource, data } = JSON.parse(readFileSync(join(deployment.directory, 'cdk.tf.json'), 'utf8'));
    const [apply] = Object.values<{ name: string; assume_role_policy: string }>(resource.aws_iam_role);
    return {
      managed: Object.keys(resource).includes('aws_iam_openid_connect_provider'),
      read: Object.values(data?.aws_iam_openid_connect_provider ?? {}),
      trusts: JSON.parse(apply!.assume_role_policy).Statement[0].Principal.Federated,
    };
  };

  test('is read, not changed, if someone else created it', async () => {
    provider = providerOf('of another team');
    expect(await planned()).toEqual({
      managed: false,
      read: [{ url: 'https://token.actions.githubusercontent.com' }],
      trusts: expect.stringMatching(/^\$\{data\.aws_iam_openid_connect_provider\.\w+\.arn\}$/),
    });
  });

  test.each([
    ['managed', true],
    ['data', false],
  ])('stays in destroy. With the mode %s, it is taken out of the state: %s', async (mode, isForgotten) => {
    const resources = [{ ...resource('aws_iam_openid_connect_provider'), mode }];
    writeFileSync(deployment.state.file, JSON.stringify({ serial: 1, lineage: 'one', resources }));
    const empty = `require('node:fs').rmSync(${JSON.stringify(deployment.state.file)})`;
    appendFileSync(join(folder, 'terraform'), `if (args[0] === 'destroy') ${empty};\n`);
    await deployment.destroy(new Set(), () => {});
    const { address } = stack.resources('aws_iam_openid_connect_provider')[0]!;
    expect(commands()).toEqual(['init', ...(isForgotten ? [`state rm ${address}`] : []), 'destroy']);
  });

  test('is managed if there is none, or an interrupted run created it', async () => {
    for (const answer of [noSuchEntity, providerOf('dev')]) {
      provider = answer;
      expect(await planned()).toMatchObject({ managed: true, read: [] });
    }
  });

  test('must accept the tokens of jobs', async () => {
    provider = providerOf('of another team', 'something-else');
    await expect(planned()).rejects.toThrow(
      'which does not accept the audience sts.amazonaws.com. Ask its owner to run aws iam add-client-id',
    );
  });
});
