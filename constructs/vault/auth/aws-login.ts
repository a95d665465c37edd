import { AwsAuthBackendRole } from '@cdktf/provider-vault/lib/aws-auth-backend-role';
import { z } from 'zod';
import { roleArn } from '../../formats';
import type { PropSchemas } from '../../props';
import { listOf } from '../formats';
import type { Principal } from '../principal';
import { AwsAuth } from './aws-auth';
import { authOf } from './existing-auth';
import { Login, type LoginProps, loginSchemas } from './login';

export interface AwsLoginProps extends LoginProps {
  /** Auth method that gets the role. An {@link ExistingAuth} of the type `aws` works too. */
  readonly auth: AwsAuth;
  /** ARNs of IAM roles with their paths, in the account of Vault. Each role must exist when this login is applied. */
  readonly iamRoles: readonly string[];
}

const schema = z.strictObject({
  ...loginSchemas,
  auth: authOf(AwsAuth, 'an AwsAuth', 'aws'),
  iamRoles: listOf(roleArn),
} satisfies PropSchemas<AwsLoginProps>);

/**
 * Lets everyone who can assume an IAM role log in as `principal`: pods with IRSA, or people with a role of single sign-on.
 *
 * STS reports an assumed role without its path, so the ARN of a single sign-on role
 * (`role/aws-reserved/sso.amazonaws.com/<region>/AWSReservedSSO_…`) never matches. Vault therefore stores and compares the unique ID of
 * each role. If a role is deleted and created again with the same name, it has a new ID. Replace this resource to bind it again.
 *
 * @see https://developer.hashicorp.com/vault/api-docs/auth/aws#resolve_aws_unique_ids
 * @example
 * const auth = new AwsAuth(scope, 'aws', { path: 'shop-aws', region: 'eu-central-1', serverId: 'strongroom-prod' });
 * new AwsLogin(principal, { auth, iamRoles: ['arn:aws:iam::111122223333:role/shop-reports'] });
 */
export class AwsLogin extends Login {
  /** Identity alias shared by all logins through this role. Vault generates it. */
  readonly alias: { readonly name: string; readonly mountAccessor: string };

  constructor(principal: Principal, props: AwsLoginProps) {
    super(principal, 'Aws', schema, props);
    const resource = new AwsAuthBackendRole(this, 'Resource', {
      backend: props.auth.path,
      role: this.role,
      authType: 'iam',
      boundIamPrincipalArns: [...props.iamRoles],
      resolveAwsUniqueIds: true,
      ...this.tokens,
    });
    this.alias = { name: resource.roleId, mountAccessor: props.auth.accessor };
  }
}
