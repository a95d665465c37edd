import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import type { Identity } from '../identity';

/** A user of a kubeconfig. */
export interface KubeUser {
  readonly exec?: CredentialPlugin;
  /** Impersonation, certificates and other ways to log in. */
  readonly [setting: string]: unknown;
}

interface CredentialPlugin {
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
 * Keeps the token of `aws eks get-token` in memory. Otherwise, kubectl would start the AWS CLI for each call, which takes a second. For any
 * other user, or after an error, kubectl logs in itself and reports why that fails.
 */
export class KubectlLogin {
  private readonly plugin?: CredentialPlugin;
  private login = Promise.resolve(byKubectl);
  private renewal = 0;

  constructor(
    private readonly identity: Identity,
    { exec, ...others }: KubeUser = {},
  ) {
    const isEks = ['eks', 'get-token'].every((word) => exec?.args?.includes(word));
    if (isEks && exec?.apiVersion === 'client.authentication.k8s.io/v1beta1' && Object.keys(others).length === 0) {
      this.plugin = exec;
    }
  }

  /** Makes a call of kubectl. A token ends with its AWS session, which can be earlier than it says: then kubectl logs in itself. */
  async call<T>(kubectl: (login: Login) => Promise<T>): Promise<T> {
    if (this.plugin && Date.now() >= this.renewal) {
      // Calls in the meantime wait for the same token.
      this.renewal = Number.POSITIVE_INFINITY;
      this.login = this.logIn(this.plugin).catch(() => {
        this.renewal = Date.now() + 60_000;
        return byKubectl;
      });
    }
    const login = await this.login;
    return kubectl(login).catch((error: Error) => {
      if (login === byKubectl || !error.message.includes('You must be logged in to the server')) throw error;
      this.renewal = 0;
      return kubectl(byKubectl);
    });
  }

  private async logIn({ command, args, env }: CredentialPlugin): Promise<Login> {
    const variables = Object.fromEntries(env?.map(({ name, value }) => [name, value]) ?? []);
    const { stdout } = await promisify(execFile)(command, args, {
      env: { ...this.identity.variables, ...variables },
      timeout: 60_000,
    });
    this.renewal = Date.parse(JSON.parse(stdout).status.expirationTimestamp) - marginMs || 0;
    const own = this.identity.variables['KUBECONFIG'] || join(homedir(), '.kube/config');
    const KUBECONFIG = [own, join(__dirname, 'kubectl-login.yaml')].join(delimiter);
    return { options: ['--user', 'strongroom-kept-token'], env: { KUBECONFIG, STRONGROOM_KUBECTL_CREDENTIAL: stdout } };
  }
}
