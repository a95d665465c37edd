import { GetRoleCommand, IAMClient, paginateListRoles } from '@aws-sdk/client-iam';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { boundaryOf } from '../../../../stacks/boundaries';
import { nameOf } from '../../../../stacks/names';
import { texts } from '../../../../synth/terraform-json';
import { awsAccess } from '../../../clients/aws';
import type { Check } from '../../../operate/doctor/check';

export const reservedRoles: Check = {
  id: 'reserved-roles',
  why: "CI can pass, change and delete roles that begin with the environment's name. Vault can assume those that begin with a tenant's.",
  run: async (context) => {
    const { environment, stacks } = context;
    const client = new IAMClient(awsAccess(context));
    const arns: string[] = [];
    for await (const { Roles = [] } of paginateListRoles({ client }, {}))
      arns.push(...Roles.map(({ Arn = '' }) => Arn));
    const all = (type: string) => stacks.flatMap((stack) => stack.resources(type)).map(({ config }) => config);
    const roles = `arn:aws:iam::${environment.account}:role/`;

    // No stack creates the roles of other CI systems, so an administrator attaches their boundary.
    const { 'ci-plan': plan = [], 'ci-apply': apply = [] } = environment.logins.roleArns;
    const own = `${roles}${nameOf(environment)}-`;
    const runners = [...plan, ...apply].filter((arn) => arn.startsWith(own) && arns.includes(arn));
    const boundary = boundaryOf(environment, 'ci');
    const unbounded: string[] = [];
    for (const RoleName of runners.map(lastPart)) {
      const { Role } = await client.send(new GetRoleCommand({ RoleName }));
      if (Role?.PermissionsBoundary?.PermissionsBoundaryArn !== boundary) unbounded.push(RoleName);
    }

    const made = all('aws_iam_role').map(({ name }) => name);
    const taken = arns.filter((arn) => arn.startsWith(own) && !made.includes(lastPart(arn)) && !runners.includes(arn));
    const foreign: string[] = [];
    for (const RoleName of taken.map(lastPart)) {
      // CI has created a role with one of its boundaries, for example for a workload that the next apply removes.
      const { Role } = await client.send(new GetRoleCommand({ RoleName }));
      if (!Role?.PermissionsBoundary?.PermissionsBoundaryArn?.startsWith(boundaryOf(environment, 'platform')))
        foreign.push(RoleName);
    }
    if (foreign.length > 0) {
      return failure(
        `no stack creates ${foreign.join(', ')}, but CI could use and delete every role that begins with ${lastPart(own)}`,
        'replace each by a role with another name',
      );
    }
    if (unbounded.length > 0) {
      return warning(
        `the permissions boundary of CI is missing on ${unbounded.join(', ')}`,
        `after bootstrap, run for each: aws iam put-role-permissions-boundary --role-name <name> --permissions-boundary ${boundary}`,
      );
    }

    const issued = all('vault_aws_secret_backend_role').flatMap((config) => texts(config['role_arns']));
    const assumable = all('aws_iam_policy')
      .filter(({ name }) => name === lastPart(boundaryOf(environment, 'vault')))
      .flatMap(({ policy }) => JSON.parse(String(policy)).Statement as readonly Record<string, unknown>[])
      .flatMap(({ Sid, Resource }) => (Sid === 'Sessions' ? texts(Resource) : []));
    const others = arns.filter(
      (arn) => !issued.includes(arn) && assumable.some((one) => arn.startsWith(one.replace(/\*$/, ''))),
    );
    if (others.length === 0) return ok('no role of others has a reserved name');
    return warning(
      `no tenant uses ${others.map(lastPart).join(', ')}, but Vault could assume each one that trusts the account`,
      'replace each by a role with another name, or let it trust only the roles that need it',
    );
  },
};

function lastPart(arn: string): string {
  return arn.split('/').at(-1)!;
}
