import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

/** A credential plugin, as a kubeconfig names it. */
export interface CredentialPlugin {
  readonly apiVersion: string;
  readonly command: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
}

/** Options and variables for kubectl. */
interface Login {
  readonly options: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

const byKubectl: Login = { options: [], env: {} };

/** Longer than a call of kubectl can take. */
const marginMs = 180_000;

/**
 * Keeps the token of `aws eks get-token` in memory. Otherwise, kubectl would start the AWS CLI for each call, which takes a second. With other
 * plugins, or after an error, kubectl logs in itself and reports why that fails.
 */
export function kubectlLogin(plugin: CredentialPlugin | undefined): () => Promise<Login> {
  if (plugin?.apiVersion !== 'client.authentication.k8s.io/v1beta1' || !plugin.args?.includes('get-token')) {
    return async () => byKubectl;
  }
  const { command, args, env } = plugin;
  const variables = Object.fromEntries(env?.map(({ name, value }) => [name, value]) ?? []);
  let login = Promise.resolve(byKubectl);
  let renewal = 0;
  const logIn = async (): Promise<Login> => {
    const { stdout } = await promisify(execFile)(command, args, {
      env: { ...process.env, ...variables },
      timeout: 60_000,
    });
    renewal = Date.parse(JSON.parse(stdout).status.expirationTimestamp) - marginMs || 0;
    const own = process.env['KUBECONFIG'] || join(homedir(), '.kube/config');
    const KUBECONFIG = [own, join(__dirname, 'kubectl-login.yaml')].join(delimiter);
    return { options: ['--user', 'strongroom-kept-token'], env: { KUBECONFIG, STRONGROOM_KUBECTL_CREDENTIAL: stdout } };
  };
  return () => {
    if (Date.now() >= renewal) {
      // Calls in the meantime wait for the same token.
      renewal = Date.now() + 60_000;
      login = logIn().catch(() => byKubectl);
    }
    return login;
  };
}
