import { AssumeRoleWithWebIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { nameOf } from '../../../stacks/names';
import { References } from '../../../synth/references';
import { synthesizeOne } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { texts } from '../../../synth/terraform-json';
import { ambient } from '../../ambient';
import { awsAccess, awsRefusal, callerIn } from '../../clients/aws';
import { findProgram, runWithToken } from '../../clients/command';
import { Child } from '../../clients/process';
import type { VaultClient } from '../../clients/vault';
import { reach } from '../../clients/vault-connection';
import { request } from '../../clients/web';
import { findLogin, type Login } from '../init/login';
import { reachVault } from './reach-vault';

/** What a job does: plan a pull request, save the plans of `main`, or apply them. */
export type Job = 'plan' | 'save' | 'apply';

/** Creating a cluster takes longer than the default session of one hour. */
const sessionSeconds = { plan: 3600, save: 3600, apply: 4 * 3600 } as const;

/**
 * Runs a command with the logins of a CI job to AWS and Vault. The credentials are not stored for later steps. If Vault does not answer,
 * the command gets no token for it.
 */
export async function login(name: string, job: Job, [program, ...args]: readonly string[]): Promise<void> {
  if (!program) throw new UserError(`The command is missing: npx strongroom ci login ${name} ${job} -- <command>`);
  const path = findProgram(program);
  const { environment, stacks } = synthesizeOne(name);
  // Jobs elsewhere use the IAM role of their runner.
  if (process.env['ACTIONS_ID_TOKEN_REQUEST_URL']) await assumeRole(environment, job);
  const { arn } = await callerIn(ambient(environment));
  console.error(`AWS: ${arn}`);
  const notReached = ({ message }: Error) => void console.error(`Cannot reach Vault through the cluster: ${message}`);
  const endForward = process.env['VAULT_ADDR'] ? undefined : await reachVault(environment).catch(notReached);
  try {
    const { vault } = reach(stacks);
    const token = await logInToVault(vault, await vaultLogin(environment, stacks, job, arn));
    await Child.hold(async () => {
      process.exitCode = await runWithToken(ambient(), path, args, token);
      if (!token) return;
      await vault.call('POST', 'auth/token/revoke-self', { token }).catch(({ message }: Error) => {
        console.error(`The token for Vault was not revoked, and expires by itself: ${message}`);
      });
    });
  } finally {
    await endForward?.();
  }
}

/** Puts the session of the job's IAM role into the variables of this process. */
async function assumeRole(environment: Environment, job: Job): Promise<void> {
  const RoleArn = `arn:aws:iam::${environment.account}:role/${nameOf(environment)}-ci-${job}`;
  const command = new AssumeRoleWithWebIdentityCommand({
    RoleArn,
    RoleSessionName: `${job}-${process.env['GITHUB_RUN_ID'] ?? 'job'}`,
    WebIdentityToken: await identityToken('sts.amazonaws.com'),
    DurationSeconds: sessionSeconds[job],
  });
  const { Credentials } = await new STSClient(awsAccess(ambient(environment))).send(command).catch((error) => {
    throw awsRefusal(`This job cannot assume ${RoleArn}`, error);
  });
  process.env['AWS_ACCESS_KEY_ID'] = Credentials!.AccessKeyId;
  process.env['AWS_SECRET_ACCESS_KEY'] = Credentials!.SecretAccessKey;
  process.env['AWS_SESSION_TOKEN'] = Credentials!.SessionToken;
}

/**
 * Asks GitHub for a token that says which job this is.
 *
 * @see https://docs.github.com/en/actions/reference/security/oidc
 */
async function identityToken(audience: string): Promise<string> {
  const { ACTIONS_ID_TOKEN_REQUEST_URL: url, ACTIONS_ID_TOKEN_REQUEST_TOKEN: token } = process.env;
  const answer = await request(`${url}&audience=${encodeURIComponent(audience)}`, {
    headers: { authorization: `Bearer ${token}` },
  });
  if (!answer.ok) throw new UserError(`GitHub gives this job no identity token (${answer.status}).`);
  return ((await answer.json()) as { readonly value: string }).value;
}

/** On GitHub, with a token of the job. Elsewhere, with the IAM role of the runner. */
async function vaultLogin(
  environment: Environment,
  stacks: readonly SynthesizedStack[],
  job: Job,
  caller: string,
): Promise<ReturnType<typeof findLogin>> {
  const stack = stacks.find(({ part }) => part === 'vault')!;
  const role = job === 'apply' ? 'ci-apply' : 'ci-plan';
  const jwt = stack.resources('vault_jwt_auth_backend_role').find(({ config }) => config['role_name'] === role);
  if (!jwt || !process.env['ACTIONS_ID_TOKEN_REQUEST_URL']) return findLogin(environment, stack, caller, [role]);
  const [audience] = texts(jwt.config['bound_audiences']);
  return {
    path: `auth/${new References(stack).text(jwt.config['backend'])}/login`,
    role,
    credentials: async () => ({ jwt: await identityToken(audience!) }),
  };
}

/** Returns a token, or nothing if Vault does not answer yet. */
async function logInToVault(
  vault: VaultClient,
  login: Login | { readonly reason: string },
): Promise<string | undefined> {
  const state = await vault.health().then(
    (health) => health.state,
    ({ code, message }) => `not reachable from here (${code ?? message})`,
  );
  if (state !== 'active' && state !== 'standby') {
    console.error(`Vault at ${vault.address} is ${state}, so the command gets no token for it.`);
    return undefined;
  }
  if ('reason' in login) throw new UserError(login.reason);
  const body = { role: login.role, ...(await login.credentials()) };
  const { auth } = await vault.expect('POST', login.path, { body, seconds: 30 });
  console.error(`Vault: ${login.role}`);
  return auth.client_token;
}
