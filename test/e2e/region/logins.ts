import { Iam } from '../../../region/iam';
import { jobToken, logInPerson } from '../../../region/vault-logins';
import { texts } from '../../../synth/terraform-json';
import { KubernetesLogins } from '../kubernetes-logins';
import type { VaultSession } from '../vault-session';
import type { RegionRun } from './region-run';

/**
 * Logs in with the auth methods of the stacks, as the identity that a role is bound to, or as another one.
 *
 * Each login throws an Error if Vault refuses it.
 */
export class Logins extends KubernetesLogins<RegionRun> {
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
}
