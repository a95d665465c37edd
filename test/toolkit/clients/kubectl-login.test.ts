import { caller } from '../../../cli/caller';
import { KubectlLogin } from '../../../toolkit/clients/kubectl-login';

const apiVersion = 'client.authentication.k8s.io/v1beta1';
const byKubectl = { options: [], env: {} };

/** A plugin that prints another token each time. */
function plugin(minutes: number, service = 'eks') {
  const status = `{ token: process.env.AWS_PROFILE + process.pid, expirationTimestamp: new Date(Date.now() + ${minutes} * 60000) }`;
  const args = ['--print', `JSON.stringify({ status: ${status} })`, service, 'get-token'];
  return { apiVersion, command: process.execPath, args, env: [{ name: 'AWS_PROFILE', value: 'of-prod-' }] };
}

/** Returns what a call of kubectl gets. */
const next = (login: KubectlLogin) => login.call(async (given) => given);

test('calls share a token, which is in no argument', async () => {
  const login = new KubectlLogin(caller().identity, { exec: plugin(14) });
  const [first, second] = await Promise.all([next(login), next(login)]);
  expect(first.env['STRONGROOM_KUBECTL_CREDENTIAL']).toContain('of-prod-');
  expect(first.options.join()).not.toContain('of-prod-');
  expect([second, await next(login)]).toEqual([first, first]);
});

test('a token that could end during a call is replaced', async () => {
  const login = new KubectlLogin(caller().identity, { exec: plugin(2) });
  expect((await next(login)).env).not.toEqual((await next(login)).env);
});

test('if the cluster refuses the token, kubectl logs in itself, and the next call gets a new token', async () => {
  const login = new KubectlLogin(caller().identity, { exec: plugin(14) });
  const first = await next(login);
  const repeated = await login.call(async (given) => {
    if (given === first) throw new Error('error: You must be logged in to the server (Unauthorized)');
    return given;
  });
  expect(repeated).toEqual(byKubectl);
  expect([first.env, {}]).not.toContainEqual((await next(login)).env);
});

test('a call that fails for another reason is not repeated', async () => {
  const kubectl = jest.fn().mockRejectedValue(new Error('Error from server (Forbidden)'));
  await expect(new KubectlLogin(caller().identity, { exec: plugin(14) }).call(kubectl)).rejects.toThrow('Forbidden');
  expect(kubectl).toHaveBeenCalledTimes(1);
});

test.each([
  ['no user', undefined],
  ['another plugin', { exec: plugin(14, 'oidc-login') }],
  ['a user who impersonates another', { exec: plugin(14), as: 'reader' }],
  ['a plugin that fails', { exec: { apiVersion, command: 'false', args: ['eks', 'get-token'] } }],
])('with %s, kubectl logs in itself', async (_, user) => {
  expect(await next(new KubectlLogin(caller().identity, user))).toEqual(byKubectl);
});
