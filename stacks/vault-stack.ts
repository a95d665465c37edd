import { Token } from 'cdktf';
import type { Construct, IConstruct } from 'constructs';
import type { Environment } from '../config/environment';
import { OperatorCache } from '../constructs/delivery/vault-secrets-operator';
import { AuditDevices } from '../constructs/vault/audit-devices';
import { AuditRequestHeaders } from '../constructs/vault/audit-request-headers';
import type { AuthMethod } from '../constructs/vault/auth/auth-method';
import { KubernetesAuth } from '../constructs/vault/auth/kubernetes-auth';
import { KubernetesLogin } from '../constructs/vault/auth/kubernetes-login';
import { OidcAuth } from '../constructs/vault/auth/oidc-auth';
import { Duration } from '../constructs/vault/duration';
import { Principal } from '../constructs/vault/principal';
import { RaftAutopilot } from '../constructs/vault/raft-autopilot';
import { RateLimits } from '../constructs/vault/rate-limits';
import { UiHeaders } from '../constructs/vault/ui-headers';
import { compliance } from '../policies/compliance';
import { type CoveredMount, MountAccess } from '../policies/mounts';
import { people } from '../policies/names';
import { snapshot } from '../policies/snapshot';
import { EnvironmentStack } from './environment-stack';
import type { GroupRules } from './group-rules';
import { addLogins } from './vault-logins';
import { vaultProvider } from './vault-provider';

interface VaultStackProps {
  /** Whether a tenant has secrets that the Vault Secrets Operator delivers. */
  readonly delivers: boolean;
}

/** Early states have these resources. The groups now have the same policies themselves, and would lose them with a deletion. */
const formerGroupPolicies = [
  'admin_Group_Policies_AE5B372D',
  'auditor_Group_Policies_D093319E',
  'developer_Group_Policies_13F01C13',
  'operator_Group_Policies_3B6A8D00',
  'security_Group_Policies_98D2E5F9',
];

const forgotten = (id: string) => ({ from: `vault_identity_group_policies.${id}`, lifecycle: { destroy: false } });

/**
 * Vault's configuration outside tenants. Audit devices come first, so that everything after them is recorded. An existing Vault gets only logins
 * and their policies: audit devices, quotas, headers and Raft belong to its owner.
 */
export class VaultStack extends EnvironmentStack {
  private readonly mounts: MountAccess;

  constructor(scope: Construct, environment: Environment, { delivers }: VaultStackProps) {
    super(scope, environment, 'vault');
    this.mounts = new MountAccess(environment.existing.vault !== undefined);
    vaultProvider(this, environment);
    if (environment.existing.vault) {
      if (delivers) new OperatorCache(this, 'operator-cache');
      addLogins(this, environment, this.mounts);
      return;
    }
    const audit = new AuditDevices(this, 'audit', { folder: environment.vault.auditFolder });

    new AuditRequestHeaders(this, 'audit-headers', ['x-request-id', 'traceparent']);
    new RaftAutopilot(this, 'autopilot', { nodes: environment.vault.nodes });
    new UiHeaders(this, 'ui-headers');
    const kubernetes = new KubernetesAuth(this, 'kubernetes');
    for (const job of [snapshot(this), ...(environment.compliance ? [compliance(this, this.mounts)] : [])]) {
      new KubernetesLogin(job, {
        auth: kubernetes,
        namespaces: ['vault'],
        serviceAccounts: [job.policyName],
        token: { ttl: Duration.minutes(10), maxTtl: Duration.minutes(10) },
        defaultPolicy: false,
      });
    }
    if (delivers) new OperatorCache(this, 'operator-cache', kubernetes);
    const methods = [kubernetes, ...addLogins(this, environment, this.mounts)];
    const limits = new RateLimits(this, 'rate-limits', { logins: methods.map(loginPath) });
    limits.node.addDependency(...methods);

    for (const child of this.node.children) if (child !== audit) child.node.addDependency(audit);
    this.addOverride('removed', formerGroupPolicies.map(forgotten));
  }

  /**
   * Completes the policies of CI and the personas.
   *
   * @param added Resources with a mount that `extend` has added to this stack. CI can apply them only after its own policy.
   */
  cover(mounts: readonly CoveredMount[], added: readonly IConstruct[], groupRules: GroupRules): void {
    const personas = people.map((name) => this.node.tryFindChild(name)).filter((child) => child instanceof Principal);
    this.mounts.cover(mounts, new Map(personas.map((persona) => [persona, groupRules(persona.policyName)])));
    const ciApply = this.node.tryFindChild('ci-apply');
    // A policy that refers to a resource waits for that resource.
    if (added.length === 0 || !(ciApply instanceof Principal) || Token.isUnresolved(ciApply.hcl)) return;
    for (const resource of added) resource.node.addDependency(ciApply.node.findChild('Policy'));
  }
}

/** Path of an auth method that clients call to log in. */
function loginPath(auth: AuthMethod): string {
  return auth instanceof OidcAuth ? `auth/${auth.path}/oidc/*` : `auth/${auth.path}/login`;
}
