import { deepEqual, equal, match, rejects } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { shareHolderName } from '../../policies/names';
import { texts } from '../../synth/terraform-json';
import { generatesRoot, ShareAttempt } from '../../toolkit/operate/root/share-attempt';
import { policiesByHand } from '../e2e/stack-by-hand';
import { type AwsMethod, withAwsMethod } from './aws-method';
import type { Drill, Observed } from './drill';
import { encodedTokenIn, HolderTerminals, nonceIn } from './holder-terminals';
import { withTokens } from './persona-token';
import { roleOf, writeRole } from './role-by-hand';
import { otherRootTokens } from './root-tokens';
import type { World } from './world';

const TOKEN_SECONDS = 6;
const START = 'npx strongroom root generate <env> -- <command>';
const GIVE = 'npx strongroom root generate <env> --share <nonce> --holder <name>';

export const slowHolders: Drill = {
  name: 'slow-holders',
  steps: `Generate a root token with a login that lasts ${TOKEN_SECONDS} s, and ends before the last share. Holders log in with their own IAM roles. Then start again, and stop the command after the last share.`,
  expected:
    'The login is renewed. After its end, the command still gets the root token. A holder cannot start or cancel an attempt. No root token is left.',
  run: (world) =>
    withAwsMethod(world, 'vault', 'aws', async (method) => {
      const terminals = new HolderTerminals(world);
      try {
        const observed = await outlastLogin(world, method, terminals);
        await withTokens(world, ['break-glass'], (tokens) => giveUp(world, terminals, tokens['break-glass']));
        return observed;
      } finally {
        await terminals.close();
      }
    }),
};

async function outlastLogin(world: World, { iam, logIn }: AwsMethod, terminals: HolderTerminals): Promise<Observed> {
  const role = roleOf(world, 'vault_aws_auth_backend_role', 'aws', shareHolderName);
  for (const arn of texts(role.config['bound_iam_principal_arns'])) await iam.createRole(arn);
  await writeRole(world, role);
  const root = await world.vault();
  const { client_token: VAULT_TOKEN, accessor } = await shortLogin(world);
  const starter = await terminals.type(typed(START, { env: 'local', command: 'true' }), { VAULT_TOKEN });
  const nonce = nonceIn(await starter.asks('0 of 3 shares'));

  const asHolder = await world.vault((await logIn(role)).client_token);
  for (const method of ['PUT', 'DELETE'] as const) {
    await rejects(asHolder.expect(method, 'sys/generate-root/attempt', { body: {} }), { status: 403 });
  }
  const [one, two, three] = world.recoveryShares as [string, string, string];
  const [ann, ben] = Object.keys(world.environment.recovery!.holders) as [string, string];
  const give = (name: string, share: string) => terminals.give(share, typed(GIVE, { env: 'local', nonce, name }));
  await Promise.all([give(ann, one), sleep(2 * TOKEN_SECONDS * 1000)]);
  const { data } = await root.expect('POST', 'auth/token/lookup-accessor', { body: { accessor } });
  equal(data.ttl <= TOKEN_SECONDS, true, `the login has ${data.ttl} s left, so it was not renewed`);
  starter.answer(two);
  await starter.asks('2 of 3 shares');

  await root.expect('POST', 'auth/token/revoke-accessor', { body: { accessor } });
  const encoded = encodedTokenIn(await give(ben, three));
  starter.answer('');
  match(await starter.asks('or the encoded token of the last holder'), /Vault no longer accepts your token/);
  starter.answer(encoded);
  match(await starter.ends(0), /The root token is revoked/);
  deepEqual(await otherRootTokens(world), []);
  return { happened: 'The command got its root token after the end of its login. An abandoned one was revoked.' };
}

/** A token of break-glass that lasts until the command has started, and {@link TOKEN_SECONDS} after each renewal. */
async function shortLogin(world: World): Promise<{ readonly client_token: string; readonly accessor: string }> {
  const root = await world.vault();
  await policiesByHand(root, world.stacks, ['break-glass']);
  const role = (token_period: number) =>
    root.expect('POST', 'auth/token/roles/short', { body: { token_period, orphan: true } });
  await role(600);
  const { auth } = await root.expect('POST', 'auth/token/create/short', { body: { policies: ['break-glass'] } });
  await role(TOKEN_SECONDS);
  return auth;
}

/** The last share is given, and the encoded token never arrives. */
async function giveUp(world: World, terminals: HolderTerminals, VAULT_TOKEN: string): Promise<void> {
  await (await world.vault()).expect('DELETE', 'auth/token/roles/short');
  const starter = await terminals.type(typed(START, { env: 'local', command: 'true' }), { VAULT_TOKEN });
  const nonce = nonceIn(await starter.asks('0 of 3 shares'));
  const attempt = await ShareAttempt.join(await world.vault(), generatesRoot, nonce);
  for (const share of world.recoveryShares.slice(0, 3)) await attempt.give(share);
  const [accessor] = await otherRootTokens(world);
  starter.answer('');
  await starter.asks('Paste the encoded token');
  starter.answer('');
  match(await starter.ends(1), new RegExp(`accessor ${accessor}\\) is revoked`));
  deepEqual(await otherRootTokens(world), []);
}

/** A command of docs/operation/init-ceremony.md, with values for its placeholders. */
function typed(command: string, values: Readonly<Record<string, string>>): string {
  const page = readFileSync(join(__dirname, '../../docs/operation/init-ceremony.md'), 'utf8');
  if (!page.includes(command)) throw new Error(`docs/operation/init-ceremony.md does not have '${command}'.`);
  return command.replace(/<(\w+)>/g, (_, name: string) => values[name]!);
}
