import { AssumeRoleWithWebIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import { UserError } from '../../../constructs/user-error';
import { nameOf } from '../../../stacks/names';
import { References } from '../../../synth/references';
import { texts } from '../../../synth/terraform-json';
import { awsAccess, awsRefusal, callerIn } from '../../clients/aws';
import { findProgram, runWithToken } from '../../clients/command';
import { Child } from '../../clients/process';
import type { VaultClient } from '../../clients/vault';
import { vaultClient } from '../../clients/vault-connection';
import type { Login } from '../../clients/vault-login';
import { request } from '../../clients/web';
import type { EnvironmentContext, Target } from '../../context';
import type { Identity } from '../../identity';
import type { Io } from '../../io';
import { findLogin } from '../init/login';
import { reachVault, type VaultRoute } from './reach-vault';

/** What a job does: plan a pull request, save the plans of `main`, or apply them. */
export type Job = 'plan' | 'save' | 'apply';

interface JobOptions {
  readonly job: Job;
  /** A program and its arguments. */
  readonly command: readonly string[];
}

/** Creating a cluster takes longer than the default session of one hour. */
const sessionSeconds = { plan: 3600, save: 3600, apply: 4 * 3600 } as const;

/**
 * Runs a command with the logins of a CI job to AWS and Vault. The credentials are not stored for later steps. If Vault does not answer,
 * the command gets no token for it.
 */
export async function runAsJob(
  given: EnvironmentContext,
  { job, command }: JobOptions,
): Promise<{ readonly exitCode: number }> {
  const { environment, io } = given;
  const [program, ...args] = command;
  if (!program)
    throw new UserError(`The command is missing: npx strongroom ci login ${environment.name} ${job} -- <command>`);
  const path = findProgram(program);
  // Jobs elsewhere use the IAM role of their runner.
  const inAws = isOnGithub(given.identity) ? { ...given, identity: await assumeRole(given, job) } : given;
  const { arn } = await callerIn(inAws);
  io.info(`AWS: ${arn}`);
  const route = await routeToVault(inAws);
  try {
    const context = { ...given, identity: route.identity };
    const { vault } = vaultClient(context);
    const token = await logInToVault(io, vault, await vaultLogin(context, job, arn));
    return await Child.hold(async () => {
      const exitCode = await runWithToken(context, path, args, token);
      if (token) await revoke(io, vault, token);
      return { exitCode };
    });
  } finally {
    await route.close?.();
  }
}

function isOnGithub({ variables }: Identity): boolean {
  return Boolean(variables['ACTIONS_ID_TOKEN_REQUEST_URL']);
}

async function routeToVault(context: EnvironmentContext): Promise<VaultRoute> {
  const { identity, io } = context;
  if (identity.variables['VAULT_ADDR']) return { identity };
  return reachVault(context).catch(({ message }: Error) => {
    io.info(`Cannot reach Vault through the cluster: ${message}`);
    return { identity };
  });
}

async function revoke(io: Io, vault: VaultClient, token: string): Promise<void> {
  await vault.call('POST', 'auth/token/revoke-self', { token }).catch(({ message }: Error) => {
    io.info(`The token for Vault was not revoked, and expires by itself: ${message}`);
  });
}

/** Returns the caller with a session of the job's IAM role. */
async function assumeRole(target: Target, job: Job): Promise<Identity> {
  const { environment, identity } = target;
  const RoleArn = `arn:aws:iam::${environment.account}:role/${nameOf(environment)}-ci-${job}`;
  const command = new AssumeRoleWithWebIdentityCommand({
    RoleArn,
    RoleSessionName: `${job}-${identity.variables['GITHUB_RUN_ID'] ?? 'job'}`,
    WebIdentityToken: await identityToken(identity, 'sts.amazonaws.com'),
    DurationSeconds: sessionSeconds[job],
  });
  const { Credentials } = await new STSClient(awsAccess(target)).send(command).catch((error) => {
    throw awsRefusal(`This job cannot assume ${RoleArn}`, error);
  });
  const { AccessKeyId = '', SecretAccessKey = '', SessionToken = '' } = Credentials!;
  return identity.withAwsKeys({
    accessKeyId: AccessKeyId,
    secretAccessKey: SecretAccessKey,
    sessionToken: SessionToken,
  });
}

/**
 * Asks GitHub for a token that says which job this is.
 *
 * @see https://docs.github.com/en/actions/reference/security/oidc
 */
async function identityToken(identity: Identity, audience: string): Promise<string> {
  const { ACTIONS_ID_TOKEN_REQUEST_URL: url, ACTIONS_ID_TOKEN_REQUEST_TOKEN: token } = identity.variables;
  const answer = await request(`${url}&audience=${encodeURIComponent(audience)}`, {
    headers: { authorization: `Bearer ${token}` },
  });
  if (!answer.ok) throw new UserError(`GitHub gives this job no identity token (${answer.status}).`);
  return ((await answer.json()) as { readonly value: string }).value;
}

/** On GitHub, with a token of the job. Elsewhere, with the IAM role of the runner. */
async function vaultLogin(
  context: EnvironmentContext,
  job: Job,
  caller: string,
): Promise<ReturnType<typeof findLogin>> {
  const { identity, stacks } = context;
  const stack = stacks.find(({ part }) => part === 'vault')!;
  const role = job === 'apply' ? 'ci-apply' : 'ci-plan';
  const jwt = stack.resources('vault_jwt_auth_backend_role').find(({ config }) => config['role_name'] === role);
  if (!jwt || !isOnGithub(identity)) return findLogin(context, stack, caller, [role]);
  const [audience] = texts(jwt.config['bound_audiences']);
  return {
    path: `auth/${new References(stack).text(jwt.config['backend'])}/login`,
    role,
    credentials: async () => ({ jwt: await identityToken(identity, audience!) }),
  };
}

/** Returns a token, or nothing if Vault does not answer yet. */
async function logInToVault(
  io: Io,
  vault: VaultClient,
  login: Login | { readonly reason: string },
): Promise<string | undefined> {
  const state = await vault.health().then(
    (health) => health.state,
    ({ code, message }) => `not reachable from here (${code ?? message})`,
  );
  if (state !== 'active' && state !== 'standby') {
    io.info(`Vault at ${vault.address} is ${state}, so the command gets no token for it.`);
    return undefined;
  }
  if ('reason' in login) throw new UserError(login.reason);
  const body = { role: login.role, ...(await login.credentials()) };
  const { auth } = await vault.expect('POST', login.path, { body, seconds: 30 });
  io.info(`Vault: ${login.role}`);
  return auth.client_token;
}
