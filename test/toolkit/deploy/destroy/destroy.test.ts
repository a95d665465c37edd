import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { synthesizeAll } from '../../../all-stacks';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram } from '../../../cli/run-program';
import { loadEnvironments } from '../../../example/project';
import { type AwsAnswers, awsStub, ec2Answer } from '../../../servers/aws-stub';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const { stacks } = synthesizeAll();
let terraform: ReturnType<typeof fakeTerraform>;
let stub: Awaited<ReturnType<typeof awsStub>>;
let answers: AwsAnswers;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
beforeEach(() => {
  terraform = fakeTerraform(folder);
  const empty = `require('node:fs').writeFileSync('../terraform.tfstate', '{"resources":[]}')`;
  appendFileSync(
    join(folder, 'terraform'),
    `if (args[0] === 'destroy' && process.cwd().endsWith('/work')) ${empty};\n`,
  );
});
afterAll(async () => {
  await stub.stop();
  rmSync(folder, { recursive: true });
});

/** States in the bucket of an environment: of these stacks, all resources. */
function statesOf(name: string, ...parts: readonly string[]): AwsAnswers {
  const { account } = loadEnvironments().find((one) => one.name === name)!;
  const bucket = `/strongroom-${name}-state-${account}`;
  const objects = stacks
    .filter(({ environment }) => environment.name === name)
    .map((stack) => {
      const key = `GET ${bucket}/${name}/${stack.name}/terraform.tfstate`;
      if (!parts.includes(stack.part)) return [key, { status: 404, body: '<Error><Code>NoSuchKey</Code></Error>' }];
      const resources = stack.allResources().map(({ type, address }) => {
        return {
          mode: 'managed',
          type,
          name: address.slice(type.length + 1),
          instances: [{ attributes: { id: type } }],
        };
      });
      return [key, { body: { serial: 1, lineage: name, resources } }];
    });
  const unused = {
    DescribeNatGateways: ec2Answer('natGatewaySet', []),
    DescribeNetworkInterfaces: ec2Answer('networkInterfaceSet', []),
    DescribeSecurityGroups: ec2Answer('securityGroupInfo', []),
  };
  return { ...unused, ...Object.fromEntries(objects) };
}

function caller(account: string, role: string): AwsAnswers {
  const identity = `<Account>${account}</Account><Arn>arn:aws:sts::${account}:assumed-role/${role}/me</Arn>`;
  const result = `<GetCallerIdentityResult>${identity}</GetCallerIdentityResult>`;
  return { GetCallerIdentity: { body: `<GetCallerIdentityResponse>${result}</GetCallerIdentityResponse>` } };
}

const destroy = (...args: readonly string[]) =>
  runProgram(['destroy', ...args], {
    CDKTF_OUTDIR: join(folder, 'cdktf.out'),
    PATH: `${folder}:${process.env['PATH']}`,
    AWS_ENDPOINT_URL: stub.url,
    AWS_ACCESS_KEY_ID: 'emulated',
    AWS_SECRET_ACCESS_KEY: 'emulated',
  });
/** Stacks that Terraform worked on with a command. The one with the states is in a folder `work`. */
const stacksWith = (command: string) =>
  terraform.calls().flatMap(({ args, cwd }) => (args[0] === command ? [basename(cwd)] : []));

test('stacks are destroyed before those that they need, and the one with the states last', async () => {
  const parts = ['bootstrap', 'network', 'seal', 'cluster', 'vault-server', 'vault'];
  answers = { ...statesOf('local', ...parts), ...caller('123456789012', 'admin') };
  expect(await destroy('local', '--yes')).toMatchObject({ status: 0 });
  const order = stacksWith('destroy');
  expect([...order].sort()).toEqual(['local-cluster', 'local-network', 'local-seal', 'local-vault-server', 'work']);
  expect(order.at(-1)).toBe('work');
  for (const [first, second] of [
    ['local-vault-server', 'local-cluster'],
    ['local-cluster', 'local-network'],
    ['local-vault-server', 'local-seal'],
  ]) {
    expect(order.indexOf(first!)).toBeLessThan(order.indexOf(second!));
  }
});

test('what is inside the cluster ends with it: Terraform does not connect to it', async () => {
  answers = { ...statesOf('local', 'bootstrap', 'vault-server'), ...caller('123456789012', 'admin') };
  await destroy('local', '--yes');
  const [, , ...forgotten] = terraform.calls().find(({ args }) => args[0] === 'state')!.args;
  const [stack] = stacks.filter(({ name }) => name === 'local-vault-server');
  const inCluster = stack!.allResources().filter(({ type }) => !type.startsWith('aws_'));
  expect([...forgotten].sort()).toEqual(inCluster.map(({ address }) => address).sort());
});

test('after a failure, no other stack is destroyed', async () => {
  appendFileSync(
    join(folder, 'terraform'),
    `if (args[0] === 'destroy' && process.cwd().endsWith('cluster')) process.exit(1);\n`,
  );
  answers = { ...statesOf('local', 'bootstrap', 'network', 'cluster'), ...caller('123456789012', 'admin') };
  expect(await destroy('local', '--yes')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('run the same command again'),
  });
  expect(stacksWith('destroy')).toEqual(['local-cluster']);
});

test('the network and the states stay while the VPC is in use, and a second run destroys them without the cluster', async () => {
  answers = {
    ...{ ...statesOf('local', 'bootstrap', 'network', 'cluster'), ...caller('123456789012', 'admin') },
    DescribeSecurityGroups: ec2Answer('securityGroupInfo', ['<groupId>sg-1</groupId><groupName>deployer</groupName>']),
  };
  expect(await destroy('local', '--yes')).toMatchObject({ status: 1, stderr: expect.stringContaining('deployer') });
  expect(stacksWith('destroy')).toEqual(['local-cluster']);
  answers = { ...statesOf('local', 'bootstrap', 'network', 'vault'), ...caller('123456789012', 'admin') };
  expect(await destroy('local', '--yes')).toMatchObject({ status: 0 });
  expect(stacksWith('destroy')).toEqual(['local-cluster', 'local-network', 'work']);
});

test('the announcement names each kind of locked objects that stay', async () => {
  const object = `<Contents><Key>a</Key><LastModified>${new Date().toISOString()}</LastModified></Contents>`;
  const listings = stacks
    .find(({ name }) => name === 'dev-snapshots')!
    .resources('aws_s3_bucket')
    .map(({ config }) => [`GET /${config['bucket']}`, { body: `<ListBucketResult>${object}</ListBucketResult>` }]);
  answers = { ...statesOf('dev', 'snapshots'), ...caller('333344445555', 'admin'), ...Object.fromEntries(listings) };
  expect((await destroy('dev')).stderr).toContain('locked snapshots, backups and audit logs');
});

test('an environment without a state is not deployed', async () => {
  answers = { ...statesOf('local'), ...caller('123456789012', 'admin') };
  expect(await destroy('local', '--yes')).toMatchObject({ status: 0, stdout: expect.stringContaining('not deployed') });
  expect(terraform.calls()).toEqual([]);
});

test.each(['staging', 'prod', 'dr'])('only the break-glass role can destroy %s', async (name) => {
  const { account } = loadEnvironments().find((one) => one.name === name)!;
  const refused = `Only arn:aws:iam::${account}:role/platform/break-glass can destroy '${name}'`;
  answers = { ...statesOf(name, 'network'), ...caller(account, 'admin') };
  expect(await destroy(name)).toMatchObject({ status: 1, stderr: expect.stringContaining(refused) });
  answers = { ...statesOf('dr'), ...statesOf(name, 'network'), ...caller(account, 'break-glass') };
  expect((await destroy(name)).stderr).not.toContain(refused);
  expect(terraform.calls()).toEqual([]);
});

test('prod is not destroyed while dr needs the replica of its key', async () => {
  answers = { ...statesOf('dr', 'bootstrap'), ...statesOf('prod', 'seal'), ...caller('111122223333', 'break-glass') };
  expect(await destroy('prod')).toMatchObject({ status: 1, stderr: expect.stringContaining("Destroy 'dr' first") });
});
