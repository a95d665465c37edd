import { spawnSync } from 'node:child_process';
import { createHash, generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { prod } from '../../../../environments/prod';
import { credentials } from '../../../../toolkit/deploy/preflight/checks/credentials';
import { instanceTypes } from '../../../../toolkit/deploy/preflight/checks/instance-types';
import { roles } from '../../../../toolkit/deploy/preflight/checks/roles';
import { routes } from '../../../../toolkit/deploy/preflight/checks/routes';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { checkContext } from '../../../check-context';
import { resource, stackOf } from '../../../checks/guardrails/findings';
import { useAws } from '../../../cli/use-aws';
import { testUnless } from '../../../conditions';
import { parseEnvironment } from '../../../example/project';
import { type AwsAnswers, accountWithRoles, awsStub, ec2Answer } from '../../../servers/aws-stub';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(async () => {
  await stub.stop();
  rmSync(folder, { recursive: true });
});

const run = (check: Check, changes: object = {}, stacks: ReturnType<typeof stackOf>[] = []) =>
  check.run(
    checkContext({
      environment: parseEnvironment({ ...prod, ...changes }),
      stacks,
      variables: process.env,
      now: new Date(),
    }),
  );

describe('instance types', () => {
  const offer = (zonesByType: Readonly<Record<string, string>>, changes: object = {}) => {
    const items = Object.entries(zonesByType).flatMap(([type, zones]) =>
      [...zones].map((zone) => `<instanceType>${type}</instanceType><location>ap-southeast-1${zone}</location>`),
    );
    answers = { DescribeInstanceTypeOfferings: ec2Answer('instanceTypeOfferingSet', items) };
    return run(instanceTypes, changes);
  };
  const all = { 'm6i.xlarge': 'abc', 'm6a.xlarge': 'abc', 'm6i.large': 'abc' };

  test('have to be in each zone, also those of Vault and a second choice', async () => {
    expect(await offer(all)).toMatchObject({ verdict: 'ok' });
    expect(await offer({ ...all, 'm6a.xlarge': '', 'm6i.large': 'ab', 'm7i.large': 'abc', 'm5.large': 'a' })).toEqual({
      verdict: 'failure',
      found: 'no m6a.xlarge in ap-southeast-1a, ap-southeast-1b, ap-southeast-1c; no m6i.large in ap-southeast-1c',
      fix:
        'cluster.nodeGroups.general.instanceTypes: replace m6a.xlarge. All zones have m6i.xlarge\n' +
        'vault.instanceType: replace m6i.large. All zones have m7i.large',
    });
  });

  test('get substitutes of their own architecture', async () => {
    const vault = { ...prod.vault, instanceType: 'm8g.large' };
    expect(await offer({ ...all, 'm8g.large': 'ab', 'm7g.large': 'abc' }, { vault })).toMatchObject({
      fix: 'vault.instanceType: replace m8g.large. All zones have m7g.large',
    });
  });

  test('are not blamed for a zone that the account lacks', async () => {
    expect(await offer({ 'm6i.xlarge': 'ac', 'm6a.xlarge': 'ac', 'm6i.large': 'ac' })).toMatchObject({
      verdict: 'failure',
      fix: 'set network.availabilityZones to zones among ap-southeast-1a, ap-southeast-1c',
    });
  });
});

describe('a role at another path or in another case', () => {
  const arn = (path: string) => `arn:aws:iam::${prod.account}:role/${path}`;

  test.each([
    ['Admin', 'recovery/admin'],
    ['break-glass', 'platform/break-glass'],
    ['recovery/Security', 'recovery/security'],
    ['team/shop', 'shop'],
  ])('%s is a failure, because %s cannot be created', async (existing, wanted) => {
    answers = accountWithRoles(arn(existing));
    expect(await run(roles, {}, [stackOf(resource('aws_iam_role', { name: 'shop' }))])).toMatchObject({
      verdict: 'failure',
      found: `${arn(wanted)} cannot exist beside ${arn(existing)}`,
    });
  });

  test('is not the role that a tenant names', async () => {
    const stacks = [stackOf(resource('vault_aws_secret_backend_role', { role_arns: [arn('shop/upload')] }))];
    answers = accountWithRoles(arn('shop/upload'), arn('recovery/admin'));
    expect(await run(roles, {}, stacks)).toMatchObject({ verdict: 'ok' });
    answers = accountWithRoles(arn('upload'));
    expect(await run(roles, {}, stacks)).toMatchObject({
      verdict: 'warning',
      found: `${arn('shop/upload')} (the account has ${arn('upload')}) does not exist`,
    });
  });
});

test('clients outside the VPC need a route, in the environment or made by someone else', async () => {
  const table = (state: string) => ({
    DescribeRouteTables: ec2Answer('routeTableSet', [
      `<routeSet><item><destinationCidrBlock>10.192.0.0/10</destinationCidrBlock><state>${state}</state></item></routeSet>`,
    ]),
  });
  answers = table('active');
  expect(await run(routes)).toMatchObject({ verdict: 'ok' });
  answers = table('blackhole');
  expect(await run(routes)).toMatchObject({
    verdict: 'warning',
    found: 'strongroom-prod-intra has no route to 10.200.0.0/16',
  });
  for (const network of [{ routes: { '10.200.0.0/16': 'tgw-0123abcd' } }, { clientCidrs: ['10.0.0.20/32'] }]) {
    expect(await run(routes, { network: { ...prod.network, ...network } })).toMatchObject({ verdict: 'ok' });
  }
});

testUnless(spawnSync('terraform', ['version']).error && 'terraform is not on PATH')(
  'Terraform cannot assume a role with the login of aws login, but can with a credential process',
  async () => {
    const session = `arn:aws:iam::${prod.account}:user/ann`;
    const keys = { AccessKeyId: 'emulated', SecretAccessKey: 'emulated', SessionToken: 'emulated' };
    const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const login = {
      accessToken: {
        accessKeyId: 'emulated',
        secretAccessKey: 'emulated',
        sessionToken: 'emulated',
        accountId: prod.account,
        expiresAt,
      },
      ...{ clientId: 'client', refreshToken: 'emulated', dpopKey: privateKey.export({ type: 'sec1', format: 'pem' }) },
    };
    writeFileSync(join(folder, `${createHash('sha256').update(session).digest('hex')}.json`), JSON.stringify(login));
    writeFileSync(join(folder, 'exported'), JSON.stringify({ Version: 1, ...keys }));
    const role = `region = ${prod.region}\nrole_arn = arn:aws:iam::${prod.account}:role/platform/break-glass`;
    const profiles = {
      console: `login_session = ${session}`,
      exported: `credential_process = cat ${join(folder, 'exported')}`,
      direct: `${role}\nsource_profile = console`,
      bridged: `${role}\nsource_profile = exported`,
    };
    const config = Object.entries(profiles).map(([name, lines]) => `[profile ${name}]\n${lines}\n`);
    writeFileSync(join(folder, 'config'), config.join(''));
    delete process.env['AWS_ACCESS_KEY_ID'];
    delete process.env['AWS_SECRET_ACCESS_KEY'];
    Object.assign(process.env, {
      AWS_CONFIG_FILE: join(folder, 'config'),
      AWS_SHARED_CREDENTIALS_FILE: join(folder, 'none'),
      AWS_LOGIN_CACHE_DIRECTORY: folder,
      // Terraform ignores AWS_ENDPOINT_URL when it assumes the role of a profile. With the proxy, no request can leave this machine.
      AWS_ENDPOINT_URL_STS: stub.url,
      HTTPS_PROXY: stub.url,
      NO_PROXY: '127.0.0.1',
      no_proxy: '127.0.0.1',
      CHECKPOINT_DISABLE: '1',
    });
    const answer = (action: string, result: string) => ({
      [action]: { body: `<${action}Response><${action}Result>${result}</${action}Result></${action}Response>` },
    });
    const fields = Object.entries({ ...keys, Expiration: expiresAt }).map(
      ([name, value]) => `<${name}>${value}</${name}>`,
    );
    answers = {
      ...answer('GetCallerIdentity', `<Account>${prod.account}</Account><Arn>${session}</Arn>`),
      ...answer('AssumeRole', `<Credentials>${fields.join('')}</Credentials>`),
      [`GET /strongroom-prod-state-${prod.account}`]: { status: 404, body: '<Error><Code>NoSuchBucket</Code></Error>' },
    };

    process.env['AWS_PROFILE'] = 'direct';
    expect(await run(credentials)).toMatchObject({
      verdict: 'failure',
      found: 'Terraform cannot read the profile console as a source_profile',
      fix: expect.stringContaining('aws configure export-credentials --profile console --format process'),
    });
    process.env['AWS_PROFILE'] = 'bridged';
    expect(await run(credentials)).toMatchObject({ verdict: 'ok' });
  },
);
