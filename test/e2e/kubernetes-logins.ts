import { References } from '../../synth/references';
import { type Block, texts } from '../../synth/terraform-json';
import type { VaultRun } from './vault-run';
import type { VaultSession } from './vault-session';

interface RunWithServiceAccounts extends VaultRun {
  serviceAccountToken(bound: { namespace: string; account: string; audience: string }): Promise<string>;
}

/** Logs in with the Kubernetes auth methods of the stacks. A login throws an Error if Vault refuses it. */
export class KubernetesLogins<Run extends RunWithServiceAccounts = RunWithServiceAccounts> {
  constructor(protected readonly run: Run) {}

  /** With the token of a service account. @param other What differs from the identity of the role. @default - nothing */
  async kubernetes(
    mount: string,
    role: string,
    other: { readonly namespace?: string; readonly account?: string; readonly audience?: string } = {},
  ): Promise<VaultSession> {
    const config = this.find('vault_kubernetes_auth_backend_role', mount, role);
    const [namespace] = texts(config['bound_service_account_namespaces']);
    const [account] = texts(config['bound_service_account_names']);
    const bound = { namespace: namespace!, account: account!, audience: String(config['audience']), ...other };
    return this.login(mount, { role, jwt: await this.run.serviceAccountToken(bound) });
  }

  protected async login(mount: string, body: object): Promise<VaultSession> {
    const vault = await this.run.connect('');
    const { auth } = await vault.expect('POST', `auth/${mount}/login`, { body, seconds: 60 });
    return this.session(auth.client_token);
  }

  protected session(token: string): VaultSession {
    this.run.count('logins');
    return this.run.session(token);
  }

  /** Configuration of the first element of a type in `auth/<mount>`. @param role @default - any */
  protected find(type: string, mount: string, role?: string): Block {
    const found = this.run.stacks.flatMap((stack) => {
      const references = new References(stack);
      return stack.resources(type).filter(({ config }) => references.text(config['backend']) === mount);
    });
    const one = found.find(({ config }) => role === undefined || (config['role_name'] ?? config['role']) === role);
    if (!one) throw new Error(`no stack has ${type} '${role ?? ''}' of 'auth/${mount}'`);
    return one.config;
  }
}

/** @throws Error unless Vault refuses the login. */
export async function isNobody(login: Promise<VaultSession>, whose: string): Promise<void> {
  const admitted = await login.then(
    () => true,
    (error: Error) => {
      if (/^POST auth\/\S+: 40[03] /.test(error.message)) return false;
      throw error;
    },
  );
  if (admitted) throw new Error(`${whose} is let in`);
}
