import { approvals } from '../../../../toolkit/deploy/preflight/checks/approvals';
import { checkContext } from '../../../check-context';
import { restoreAfterEach } from '../../../conditions';
import { example } from '../../../example/project';

restoreAfterEach();

function run(name: string, visibility: string, type: string, plan?: string, issuer?: string) {
  jest.spyOn(globalThis, 'fetch').mockImplementation(async (url: string) => {
    if (url.endsWith('/orgs/acme')) return Response.json({ login: 'acme', ...(plan && { plan: { name: plan } }) });
    return Response.json({ full_name: 'acme/vault', visibility, owner: { login: 'acme', type } });
  });
  const found = example.environments.find((one) => one.name === name)!;
  const environment = { ...found, issuers: { ...found.issuers, ...(issuer && { github: issuer }) } };
  return approvals.run(checkContext({ environment, stacks: [], variables: {}, now: new Date() }));
}

test.each([
  ['prod', 'private', 'Organization', 'team', 'failure', 'the plan team cannot enforce approvals'],
  ['prod', 'private', 'Organization', 'free', 'failure', 'the plan free cannot enforce approvals'],
  ['dev', 'private', 'Organization', 'team', 'warning', 'the plan team cannot enforce approvals'],
  ['prod', 'private', 'User', undefined, 'failure', 'the plan of a personal account cannot'],
  ['prod', 'private', 'Organization', undefined, 'warning', 'cannot read the plan of acme'],
  ['prod', 'private', 'Organization', 'enterprise', 'ok', 'acme has GitHub Enterprise Cloud'],
  ['prod', 'internal', 'Organization', undefined, 'ok', 'is internal'],
  ['prod', 'public', 'User', undefined, 'ok', 'is public'],
])('approvals of %s in a %s repository (%s, plan %s): %s', async (name, visibility, type, plan, verdict, found) => {
  expect(await run(name, visibility, type, plan)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('GitHub Enterprise Server is named as unsupported', async () => {
  const finding = await run('prod', 'private', 'Organization', 'enterprise', 'https://git.acme.test/_services/token');
  expect(finding).toMatchObject({ verdict: 'warning', found: expect.stringContaining('Enterprise Server') });
});
