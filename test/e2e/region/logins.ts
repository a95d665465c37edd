import { Iam } from '../../../region/iam';
import { jobToken, logInPerson } from '../../../region/vault-logins';
import { References } from '../../../synth/references';
import { type Block, texts } from '../../../synth/terraform-json';
import type { VaultSession } from '../vault-session';
import type { RegionRun } from './region-run';

/**
 * Logs in with the auth methods of the stacks, as the identity that a role is bound to, or as another one.
 *
 * Each login throws an Error if Vault refuses it.
 */
export class Logins {
  constructor(private readonly run: RegionRun) {}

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

  /** With the token of a CI job. @param other Claims that differ from those of the role. @default - none */
  async jwt(mount: string, role: string, other: object = {}): Promise<VaultSession> {
    const { region, secrets, stacks } = this.run;
    const [method] = stacks.flatMap((stack) =>
      stack.resources('vault_jwt_auth_backend').filter(({ config }) => config['path'] === mount),
    );
    const iss = method!.config['bound_issuer'];
    const config = this.find('vault_jwt_auth_backend_role', mount, role);
    const jwt = jobToken(region.identityProvider, config, { iss, ...other });
    secrets.push(jwt);
    return this.login(mount, { role, jwt });
  }

  /** With the session of an IAM role. @param iamRole ARN. @default - the one that the role is bound to */
  async aws(mount: string, role: string, iamRole?: string): Promise<VaultSession> {
    const arn = iamRole ?? texts(this.find('vault_aws_auth_backend_role', mount, role)['bound_iam_principal_arns'])[0]!;
    const iam = new Iam(this.run.environment.region);
    await iam.createRole(arn);
    const { iam_server_id_header_value: serverId } = this.find('vault_aws_auth_backend_client', mount);
    return this.login(mount, { role, ...iam.loginOf(await iam.assumeRole(arn), String(serverId)) });
  }

  /** With single sign-on. @param person Name of a persona, or anyone else, who is in no group. */
  async oidc(mount: string, person: string): Promise<VaultSession> {
    const { environment, region } = this.run;
    const role = this.find('vault_jwt_auth_backend_role', mount, 'people');
    const all: Readonly<Record<string, string>> = environment.logins.oidc?.groups ?? {};
    const groups = [all[person] ?? []].flat();
    const vault = await this.run.connect('');
    return this.session(await logInPerson(vault, region.identityProvider, { mount, role, person, groups }));
  }

  private async login(mount: string, body: object): Promise<VaultSession> {
    const vault = await this.run.connect('');
    const { auth } = await vault.expect('POST', `auth/${mount}/login`, { body, seconds: 60 });
    return this.session(auth.client_token);
  }

  private session(token: string): VaultSession {
    this.run.count('logins by Kubernetes, AWS, AppRole, single sign-on and signed tokens');
    return this.run.session(token);
  }

  /** Configuration of the first element of a type in `auth/<mount>`. @param role @default - any */
  private find(type: string, mount: string, role?: string): Block {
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
