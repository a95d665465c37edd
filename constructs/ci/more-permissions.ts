import { z } from 'zod';
import type { PolicyStatement } from '../aws/policy';
import { policyStatement } from '../cluster/workload-identity';

/** Permissions in AWS that a project adds to those of Strongroom. The denials of the boundaries still apply. */
export interface MorePermissions {
  /** IAM statements that all jobs of CI need to read the project's resources. The code of a pull request can use them. @default - none */
  readonly plan?: readonly PolicyStatement[];
  /** IAM statements that the job that applies needs to change them. @default - none */
  readonly apply?: readonly PolicyStatement[];
  /** IAM statements that extend the permissions boundary of the platform's roles, and of those in extra stacks. @default - none */
  readonly platformRoles?: readonly PolicyStatement[];
  /** IAM statements that extend the permissions boundary of tenants' roles. @default - none */
  readonly tenantRoles?: readonly PolicyStatement[];
}

/** With these services, a role could leave its boundary. A wildcard for a whole service would hide what is allowed. */
const refused = (action: string) => /^(\*$|(iam|sts|organizations|sso|account):|[^:]+:\*+$)/i.test(action);

const statements = z
  .array(
    policyStatement.superRefine(({ Effect, Action }, { addIssue }) => {
      const action = Effect === 'Allow' && [Action].flat().find(refused);
      if (!action) return;
      const message = `'${action}' cannot be added. Name single actions, of other services than those for identities and accounts.`;
      addIssue({ code: 'custom', path: ['Action'], message });
    }),
  )
  .exactOptional();

export const morePermissions = z.strictObject({
  plan: statements,
  apply: statements,
  platformRoles: statements,
  tenantRoles: statements,
});
