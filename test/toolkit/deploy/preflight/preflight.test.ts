import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { Environment } from '../../../../config/environment';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { databases, hostname } from '../../../../toolkit/deploy/preflight/checks/addresses';
import { github } from '../../../../toolkit/deploy/preflight/checks/github';
import { issuers } from '../../../../toolkit/deploy/preflight/checks/issuers';
import { placeholders } from '../../../../toolkit/deploy/preflight/checks/placeholders';
import { addresses, vcpus } from '../../../../toolkit/deploy/preflight/checks/quotas';
import { roles } from '../../../../toolkit/deploy/preflight/checks/roles';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { synthesizeAll } from '../../../all-stacks';
import { checkContext } from '../../../check-context';
import { resource, stackOf } from '../../../checks/guardrails/findings';
import { useAws } from '../../../cli/use-aws';
import { restoreAfterEach } from '../../../conditions';
import { type AwsAnswers, awsStub, noSuchEntity } from '../../../servers/aws-stub';

restoreAfterEach();

const { environments, stacks } = synthesizeAll();
let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

/** Runs a check for an environment of this repository. */
const run = (
  check: Check,
  name: string,
  { own, ...changes }: Partial<Environment> & { readonly own?: readonly SynthesizedStack[] } = {},
) => {
  const environment = { ...environments.find((one) => one.name === name)!, ...changes };
  const ofName = own ?? stacks.filter((stack) => stack.environment.name === name);
  return check.run(checkContext({ environment, stacks: ofName, variables: {}, now: new Date() }));
};

test('example values are a failure, except in a disposable environment', async () => {
  expect(await run(placeholders, 'prod')).toMatchObject({
    verdict: 'failure',
    fix: expect.stringMatching(/prod: account: Write [\s\S]+\norganization: github.repositoryId: Write the number/),
  });
  expect(await run(placeholders, 'local')).toMatchObject({ verdict: 'ok' });
});

test.each([
  [100, 'ok'],
  [40, 'warning'],
  [10, 'failure'],
])('a quota of %i vCPUs for prod: %s', async (Value, verdict) => {
  answers = { GetServiceQuota: { body: { Quota: { Value } } } };
  const needed = 'this environment needs 24, and 28 more during an upgrade';
  expect(await run(vcpus, 'prod')).toMatchObject({ verdict, found: expect.stringContaining(needed) });
});

test('each NAT gateway needs an address, also if the account has the default quota', async () => {
  answers = {
    GetServiceQuota: { status: 400, body: { __type: 'NoSuchResourceException', message: 'no' } },
    GetAWSDefaultServiceQuota: { body: { Quota: { Value: 2 } } },
  };
  expect(await run(addresses, 'dev')).toMatchObject({ verdict: 'ok' });
  expect(await run(addresses, 'prod')).toMatchObject({
    verdict: 'failure',
    fix: expect.stringContaining('--quota-code L-0263D0A3 --desired-value 3 --region ap-southeast-1'),
  });
});

test('roles that neither a stack nor bootstrap creates have to exist', async () => {
  answers = { GetRole: noSuchEntity };
  const kgc = stacks.filter(({ name }) => /^prod-(?!tenant-smart-dairy)/.test(name));
  expect(await run(roles, 'prod', { own: kgc })).toEqual({
    verdict: 'ok',
    found: expect.stringMatching(
      /^bootstrap creates (aws-service-role\S+, ){2}platform\/break-glass, .*recovery\/admin/,
    ),
  });
  expect(await run(roles, 'prod')).toMatchObject({
    verdict: 'warning',
    found: expect.stringMatching(/^arn:aws:iam::111122223333:role\/smart-dairy-[\w-]+(, \S+)* do not exist$/),
  });
});

test('an issuer has to answer with its own name', async () => {
  const own = [stackOf(resource('vault_jwt_auth_backend', { oidc_discovery_url: 'https://login.shop.test' }))];
  const answer = async (response: () => Response | Promise<Response>) => {
    jest.spyOn(globalThis, 'fetch').mockImplementation(async () => response());
    return run(issuers, 'prod', { own });
  };
  expect(await answer(() => Response.json({ issuer: 'https://login.shop.test' }))).toMatchObject({ verdict: 'ok' });
  for (const [response, found] of [
    [() => Response.json({ issuer: 'https://other.test' }), 'calls itself https://other.test'],
    [() => new Response('', { status: 404 }), 'answers with 404'],
    [
      () => Promise.reject(new TypeError('fetch failed', { cause: { code: 'ENOTFOUND' } })),
      'does not answer (ENOTFOUND)',
    ],
  ] as const) {
    expect(await answer(response)).toMatchObject({ verdict: 'failure', found: expect.stringContaining(found) });
  }
});

describe('GitHub', () => {
  const answer = (name: string | undefined, rules: readonly object[] = []) => {
    jest.spyOn(globalThis, 'fetch').mockImplementation(async (url: string) => {
      if (!name) return new Response('', { status: 404 });
      return Response.json(url.includes('/environments/') ? { protection_rules: rules } : { full_name: name });
    });
    return run(github, 'prod');
  };
  const own = 'strongroom-example/vault';

  test('has the repository, and reviewers for its applies', async () => {
    expect(await answer(own, [{ type: 'required_reviewers' }])).toMatchObject({ verdict: 'ok' });
    expect(await answer(own)).toMatchObject({ verdict: 'warning', found: expect.stringContaining('no reviewers') });
  });

  test('must not have another owner of the repository than of the workflow', async () => {
    expect(await answer('someone/vault')).toMatchObject({
      verdict: 'failure',
      found: expect.stringContaining('owner'),
    });
    expect(await answer(undefined)).toMatchObject({ verdict: 'failure', fix: expect.stringContaining('GITHUB_TOKEN') });
  });
});

test('a load balancer needs a DNS record', async () => {
  expect(await run(hostname, 'dev')).toMatchObject({ verdict: 'ok' });
  const { vault } = environments.find(({ name }) => name === 'prod')!;
  expect(
    await run(hostname, 'prod', { vault: { ...vault, loadBalancer: { hostname: 'vault.invalid' } } }),
  ).toMatchObject({
    verdict: 'warning',
    fix: expect.stringContaining('CNAME'),
  });
});

test('databases of tenants are listed unless they can be reached', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const connection = (config: object) => stackOf(resource('vault_database_secret_backend_connection', { ...config }));
  const postgres = connection({
    postgresql: { connection_url: `postgresql://{{username}}:{{password}}@127.0.0.1:${port}/a` },
  });
  expect(await run(databases, 'prod', { own: [postgres] })).toEqual({ verdict: 'ok', found: `127.0.0.1:${port}` });
  server.close();
  await once(server, 'close');
  const redis = connection({ redis: { host: '127.0.0.1', port } });
  expect(await run(databases, 'prod', { own: [redis] })).toMatchObject({
    verdict: 'warning',
    found: `not reachable from here: 127.0.0.1:${port}`,
  });
});
