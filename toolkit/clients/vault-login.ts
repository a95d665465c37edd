import { GetCallerIdentityCommand, STSClient, type STSClientConfig } from '@aws-sdk/client-sts';
import { References } from '../../synth/references';
import type { SynthesizedStack } from '../../synth/synthesized-stack';

/** A login to Vault that the caller can try. */
export interface Login {
  readonly path: string;
  readonly role: string;
  /** Creates the credentials when they are needed, because signatures expire. */
  credentials(): Promise<Readonly<Record<string, string>>>;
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
