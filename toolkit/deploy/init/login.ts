import { GetCallerIdentityCommand, STSClient, type STSClientConfig } from '@aws-sdk/client-sts';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { References } from '../../../synth/references';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, texts } from '../../../synth/terraform-json';
import { ambient } from '../../ambient';
import { awsAccess, hasAssumed } from '../../clients/aws';
import type { VaultClient } from '../../clients/vault';
import { poll } from '../../poll';
import { printable } from '../../text';

/** A login to Vault that the caller can try. */
export interface Login {
  readonly path: string;
  readonly role: string;
  /** Creates the credentials when they are needed, because signatures expire. */
  credentials(): Promise<Readonly<Record<string, string>>>;
}

/** Roles that can repair Vault when there is no root token. */
const repairers = ['ci-apply', 'break-glass'];

/**
 * Finds a login with the caller's IAM role.
 *
 * @param stack The stack that configures Vault.
 * @param caller ARN that AWS reports for the caller.
 * @param wanted Roles of Vault, the best one first. @default - those that can repair Vault without a root token
 * @returns the reason if the caller can use neither
 */
export function findLogin(
  environment: Environment,
  stack: SynthesizedStack,
  caller: string,
  wanted: readonly string[] = repairers,
): Login | { readonly reason: string } {
  const roles = wanted.flatMap((role) =>
    stack.resources('vault_aws_auth_backend_role').filter(({ config }) => config['role'] === role),
  );
  const rolesIn = (config: Block) => texts(config['bound_iam_principal_arns']);
  const found = roles.find(({ config }) => rolesIn(config).some((arn) => hasAssumed(caller, arn)));
  if (!found) {
    const allowed = [...new Set(roles.flatMap(({ config }) => rolesIn(config)))];
    return { reason: `${caller} cannot log in as ${wanted.join(' or ')}. Run this as ${allowed.join(' or ')}` };
  }
  return loginAs(stack, String(found.config['role']), awsAccess(ambient(environment)));
}

/** The login of a role of Vault that the stack declares, with the AWS credentials of `access`. */
export function loginAs(stack: SynthesizedStack, role: string, access: STSClientConfig): Login {
  const references = new References(stack);
  const found = stack.resources('vault_aws_auth_backend_role').find(({ config }) => config['role'] === role)!;
  const backend = references.text(found.config['backend']);
  const client = stack
    .resources('vault_aws_auth_backend_client')
    .find(({ config }) => references.text(config['backend']) === backend);
  const serverId = String(client?.config['iam_server_id_header_value']);
  return {
    path: `auth/${backend}/login`,
    role,
    credentials: () => signLogin(access, serverId),
  };
}

/**
 * Logs in, checks that the token has the policy of the role, and revokes the token. Retries, because AWS takes some seconds to apply a
 * change of IAM.
 *
 * @returns the role and the path of the login
 * @throws UserError if Vault refuses the login, or the token has other policies.
 */
export async function proveLogin(vault: VaultClient, { path, role, credentials }: Login, seconds = 9): Promise<string> {
  const result = await poll(
    async () => {
      const body = { role, ...(await credentials()) };
      const { auth } = await vault.expect('POST', path, { body, seconds: 30 });
      await vault.call('POST', 'auth/token/revoke-self', { token: auth.client_token });
      return auth.policies.includes(role) ? auth : `its policies are ${printable(auth.policies.join(', '))}`;
    },
    seconds,
    3,
  );
  if (typeof result !== 'string') return `${role} by ${path}`;
  throw new UserError(`The login as ${role} failed: ${result}`);
}

/**
 * Signs a GetCallerIdentity request with the caller's credentials. Vault sends it to STS, which answers who signed it.
 *
 * @param serverId Value of the header X-Vault-AWS-IAM-Server-ID that the auth method requires.
 * @see https://developer.hashicorp.com/vault/docs/auth/aws#iam-auth-method
 */
async function signLogin({ endpoint: _, ...config }: STSClientConfig, serverId: string) {
  const client = new STSClient(config);
  client.middlewareStack.add(
    (next) => (args) => {
      (args.request as SignedRequest).headers['x-vault-aws-iam-server-id'] = serverId;
      return next(args);
    },
    { step: 'build' },
  );
  // Returns the request instead of sending it. Low priority puts this after the signature.
  client.middlewareStack.add(
    () =>
      async ({ request }) => ({ response: {}, output: { $metadata: {}, request } }),
    { step: 'finalizeRequest', priority: 'low' },
  );
  const answer: object = await client.send(new GetCallerIdentityCommand({}));
  const { method, protocol, hostname, path, body, headers } = (answer as { readonly request: SignedRequest }).request;
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  return {
    iam_http_request_method: method,
    iam_request_url: base64(`${protocol}//${hostname}${path}`),
    iam_request_body: base64(body),
    iam_request_headers: base64(JSON.stringify(headers)),
  };
}

interface SignedRequest extends Readonly<Record<'method' | 'protocol' | 'hostname' | 'path' | 'body', string>> {
  readonly headers: Record<string, string>;
}
