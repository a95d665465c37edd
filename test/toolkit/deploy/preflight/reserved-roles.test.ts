import { reservedRoles } from '../../../../toolkit/deploy/preflight/checks/reserved-roles';
import { synthesizeAll } from '../../../all-stacks';
import { checkContext } from '../../../check-context';
import { useAws } from '../../../cli/use-aws';
import { type AwsAnswers, awsStub } from '../../../servers/aws-stub';

let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

const iam = 'arn:aws:iam::111122223333';
const runner = 'strongroom-prod-ci-runner';

/** Runs the check in an account that has these roles, all with the same permissions boundary. */
function run(names: readonly string[], boundary?: string) {
  const answer = (action: string, xml: string) => ({
    body: `<${action}Response><${action}Result>${xml}</${action}Result></${action}Response>`,
  });
  const members = names.map((name) => `<member><Arn>${iam}:role/${name}</Arn></member>`).join('');
  const attached = `<PermissionsBoundary><PermissionsBoundaryArn>${iam}:policy/strongroom-prod-${boundary}</PermissionsBoundaryArn></PermissionsBoundary>`;
  answers = {
    ListRoles: answer('ListRoles', `<Roles>${members}</Roles>`),
    GetRole: answer('GetRole', `<Role>${boundary ? attached : ''}</Role>`),
  };
  const { environments, stacks } = synthesizeAll();
  const prod = environments.find(({ name }) => name === 'prod')!;
  return reservedRoles.run(
    checkContext({
      environment: { ...prod, logins: { ...prod.logins, roleArns: { 'ci-apply': [`${iam}:role/${runner}`] } } },
      stacks: stacks.filter(({ environment }) => environment.name === 'prod'),
      variables: {},
      now: new Date(),
    }),
  );
}

test('roles of stacks, of tenants and with other names are fine', async () => {
  const names = ['strongroom-prod-vault', 'strongroom-dr-vault', 'smart-dairy-s3-readonly', 'Admin', 'kgc-deployer'];
  expect(await run(names)).toMatchObject({ verdict: 'ok' });
});

test.each(['strongroom-prod-by-hand', 'strongroom-prod-team/admin'])(
  '%s is a failure, unless CI has created it',
  async (name) => {
    expect(await run([name])).toMatchObject({
      verdict: 'failure',
      found: expect.stringContaining(name.split('/').at(-1)!),
    });
    expect(await run([name], 'boundary-tenant')).toMatchObject({ verdict: 'ok' });
  },
);

test.each(['smart-dairy-admin', 'vault/strongroom-prod/admin'])(
  '%s is a warning, because Vault could assume it',
  async (name) => {
    expect(await run([name])).toMatchObject({ verdict: 'warning', found: expect.stringContaining('admin, but Vault') });
  },
);

test('a role of another CI system needs the boundary of CI', async () => {
  for (const boundary of [undefined, 'boundary'])
    expect(await run([runner], boundary)).toMatchObject({
      verdict: 'warning',
      fix: expect.stringMatching(/-boundary-ci$/),
    });
  expect(await run([runner], 'boundary-ci')).toMatchObject({ verdict: 'ok' });
});
