import { kubectlLogin } from '../../../cli/clients/kubectl-login';

const apiVersion = 'client.authentication.k8s.io/v1beta1';

/** A plugin that prints another token each time. */
function plugin(minutes: number) {
  const status = `{ token: process.env.AWS_PROFILE + process.pid, expirationTimestamp: new Date(Date.now() + ${minutes} * 60000) }`;
  const args = ['--print', `JSON.stringify({ status: ${status} })`, 'get-token'];
  return { apiVersion, command: process.execPath, args, env: [{ name: 'AWS_PROFILE', value: 'of-prod-' }] };
}

test('calls share a token, which is in no argument', async () => {
  const login = kubectlLogin(plugin(14));
  const [first, second] = await Promise.all([login(), login()]);
  expect(first.env['STRONGROOM_KUBECTL_CREDENTIAL']).toContain('of-prod-');
  expect(first.options.join()).not.toContain('of-prod-');
  expect([second, await login()]).toEqual([first, first]);
});

test('a token that could end during a call is replaced', async () => {
  const login = kubectlLogin(plugin(2));
  expect((await login()).env).not.toEqual((await login()).env);
});

test.each([
  ['no plugin', undefined],
  ['another plugin', { ...plugin(14), args: plugin(14).args.slice(0, -1) }],
  ['a plugin that fails', { apiVersion, command: 'false', args: ['get-token'] }],
])('with %s, kubectl logs in itself', async (_, other) => {
  expect(await kubectlLogin(other)()).toEqual({ options: [], env: {} });
});
