import { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import { addCustomerKey, onlyBreakGlassDestroys } from '../constructs/aws/customer-key';
import type { PolicyStatement } from '../constructs/aws/policy';
import { CiRoles } from '../constructs/ci/ci-roles';
import type { MorePermissions } from '../constructs/ci/more-permissions';
import { PlanBucket } from '../constructs/ci/plan-bucket';
import { RoleBoundary } from '../constructs/ci/role-boundary';
import { StateBucket } from '../constructs/state/state-bucket';
import { awsProvider } from './aws-provider';
import { platformData, roleBoundary } from './boundaries';
import { applyWorkflow, ciRoleNames, saveRolesOfRunners } from './ci';
import { EnvironmentStack } from './environment-stack';
import { ciRoles, nameOf, planBucket, stateBucket, stateKey, stateKeyAlias } from './names';
import { placeOf } from './place';

/**
 * The buckets of Terraform states and saved plans, and the IAM roles of CI. Every other stack needs them.
 *
 * An administrator applies this stack with `strongroom bootstrap`. CI cannot change it.
 */
export class BootstrapStack extends EnvironmentStack {
  /** Statements that the project has added for the apply role. */
  readonly addedForApply: PolicyStatement[] = [];
  private readonly boundary: RoleBoundary;
  private readonly ci: CiRoles | undefined;

  /** @param awsTenants Tenants for which Vault issues credentials of roles that begin with their name. */
  constructor(scope: Construct, environment: Environment, awsTenants: readonly string[]) {
    super(scope, environment, 'bootstrap');
    awsProvider(this, environment);
    const { account: accountId, seal, logins, issuers } = environment;
    const name = nameOf(environment);
    const keyArn = this.addStates(environment);

    const roles = ciRoleNames(environment);
    const roleArn = (job: keyof typeof roles) => `arn:aws:iam::${accountId}:role/${roles[job]}`;
    // Pipelines elsewhere save plans with a role for that, or else with the role that applies them.
    const others = logins.roleArns['ci-apply'] ?? [];
    new PlanBucket(this, 'plans', {
      accountId,
      name: planBucket(environment),
      writerArns: logins.github ? [roleArn('save')] : [...saveRolesOfRunners(environment), ...others],
      readerArns: logins.github ? [roleArn('apply')] : others,
      ciRoles,
      keyArn,
    });

    const place = placeOf(environment);
    const shared = place.existing?.states;
    this.boundary = new RoleBoundary(this, 'boundary', {
      ...place,
      policyName: roleBoundary(environment),
      ciRoles: Object.values(roles),
      keyAliases: {
        // Those of an environment beside it too: one that recovers another uses its keys.
        usable: [ciRoles],
        changeable: ['*logs', 'secrets', 'volumes'].map((key) => `${name}-${key}`),
      },
      assumableRoles: awsTenants.map((tenant) => `${tenant}-*`),
      platformData: platformData(environment),
      accountData: platformData({ name: '*', account: accountId }),
    });
    // Other pipelines use roles of their runners, behind CI's boundary (docs/guides/pipelines.md).
    if (!logins.github) return;
    this.ci = new CiRoles(this, 'ci', {
      ...logins.github,
      ...place,
      roles,
      issuerUrl: issuers.github,
      // It uses the account of the environment that it recovers.
      issuerExists: seal.replicaOf !== undefined,
      saveWorkflow: applyWorkflow(logins.github.planWorkflow),
      states: {
        bucket: stateBucket(environment),
        keyArn,
        ...(shared && { folder: shared.folder }),
        ...(shared?.keyArn && { sharedKeyArn: shared.keyArn }),
      },
      planBucket: planBucket(environment),
      boundaryArn: this.boundary.ciArn,
    });
  }

  /** Adds permissions to the boundaries, and to the roles of CI. */
  allow(more: MorePermissions): void {
    // An ID must be unique in a policy, and the project does not know those of Strongroom.
    const of = (who: keyof MorePermissions) => (more[who] ?? []).map(({ Sid: _, ...statement }) => statement);
    const ofApply = [...of('plan'), ...of('apply')];
    this.boundary.allow('ci', ofApply);
    this.boundary.allow('platform', of('platformRoles'));
    this.boundary.allow('tenant', of('tenantRoles'));
    this.ci?.allow('plan', of('plan'));
    this.ci?.allow('save', of('plan'));
    this.ci?.allow('apply', ofApply);
    this.addedForApply.push(...ofApply.filter(({ Effect }) => Effect === 'Allow'));
  }

  /** Adds the bucket of the states, unless it exists, and a key. @returns ARN of the key. */
  private addStates(environment: Environment): string {
    const { account: accountId, existing, seal } = environment;
    const { breakGlassRoleArn } = seal;
    const alias = stateKeyAlias(environment);
    if (existing.stateBucket) {
      return addCustomerKey(new Construct(this, 'state-key'), {
        accountId,
        alias,
        description: `Encrypts the Terraform files of ${nameOf(environment)}`,
        statements: [onlyBreakGlassDestroys(breakGlassRoleArn)],
      });
    }
    return new StateBucket(this, 'state', {
      accountId,
      name: stateBucket(environment),
      keyAlias: alias,
      ...(breakGlassRoleArn && { breakGlassRoleArn }),
      ci: { roles: ciRoles, readOnlyState: stateKey(environment, this.node.id) },
    }).keyArn;
  }
}
