import { policyJson } from '../../../constructs/aws/policy';
import type { Context } from './condition';
import { type Asked, accountOf, isAbout, naming, statementsOf } from './statement';

/** Who sends a request. Policies are JSON. */
export interface Caller {
  /** ARN of a role, user or identity provider, or name of a service. */
  readonly principal: string;
  /** Identity policies. @default - none */
  readonly policies?: readonly string[];
  /** @default - no permissions boundary */
  readonly boundary?: string | undefined;
  /** Session policy. @default - none */
  readonly session?: string;
}

export interface Request {
  readonly action: string;
  /** ARN. `*` for an action that has no resource. */
  readonly resource: string;
  /**
   * Condition keys. Those about the caller are added.
   *
   * `aws:ResourceAccount` is the account that owns the resource. @default - the account in its ARN, else that of the caller
   */
  readonly context?: Context;
}

export interface Decision {
  readonly allowed: boolean;
  /** IDs of the statements that explicitly deny the request. Empty if it is allowed, or only not allowed. */
  readonly deniedBy: readonly string[];
}

/**
 * Decides a request as AWS does.
 *
 * @param resourcePolicy Policy of the bucket, key or secret, or trust policy of the role. @default - none
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic.html
 */
export function decide(request: Request, caller: Caller, resourcePolicy?: string): Decision {
  const { principal, policies = [], boundary, session } = caller;
  const asked = complete(request, principal);
  const about = (policy: string) => statementsOf(policy).filter((statement) => isAbout(statement, asked));
  const limits = [boundary, session].filter((policy) => policy !== undefined).map(about);
  const identity = policies.flatMap(about);
  const resource = (resourcePolicy ? about(resourcePolicy) : []).flatMap((statement) => {
    const as = naming(statement, principal);
    return as ? [{ ...statement, as }] : [];
  });

  const denials = [...identity, ...limits.flat(), ...resource].filter(({ Effect }) => Effect === 'Deny');
  if (denials.length > 0) return { allowed: false, deniedBy: denials.map(({ Sid = 'a statement without ID' }) => Sid) };

  const granted = new Set(resource.map(({ as }) => as));
  const withinLimits = limits.every((statements) => statements.length > 0);
  const byIdentity = identity.length > 0 && withinLimits;
  if (asked.context['aws:ResourceAccount'] !== asked.context['aws:PrincipalAccount'] && accountOf(principal)) {
    return { allowed: byIdentity && granted.size > 0, deniedBy: [] };
  }
  // Keys and roles can be used only if their own policy allows it, or leaves the decision to the account.
  const needsGrant = resourcePolicy !== undefined && /^(kms|sts):/.test(request.action);
  const allowed =
    granted.has('session') ||
    (granted.has('role') && withinLimits) ||
    (byIdentity && (granted.has('account') || !needsGrant));
  return { allowed, deniedBy: [] };
}

export const everything = { Effect: 'Allow', Action: '*', Resource: '*' };

/**
 * Whether the policy of a resource lets a role through whose own policy allows everything.
 *
 * @param resourcePolicy Policy as a stack synthesizes it. References to other resources stay as text.
 */
export function letsThrough(resourcePolicy: unknown, principal: string, request: Request): boolean {
  const policy = String(resourcePolicy).replace(/\$\{([^}]*)\}/g, '$1');
  return decide(request, { principal, policies: [policyJson(everything)] }, policy).allowed;
}

/** Whether one policy allows a request, whoever sends it. */
export function allows(policy: unknown, action: string, { resource, context = {} }: Omit<Request, 'action'>): boolean {
  const about = statementsOf(String(policy)).filter((one) => isAbout(one, { action, resource, context }));
  return about.length > 0 && about.every(({ Effect }) => Effect === 'Allow');
}

/** Adds the condition keys that AWS derives from the caller and the resource. */
export function complete({ action, resource, context }: Request, principal: string): Asked {
  const own = accountOf(principal);
  const about = own && { 'aws:PrincipalArn': principal, 'aws:PrincipalAccount': own };
  const owner = { 'aws:ResourceAccount': accountOf(resource) || own };
  return { action, resource, context: { 'aws:SecureTransport': 'true', ...owner, ...about, ...context } };
}
