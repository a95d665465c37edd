import { isDeepStrictEqual } from 'node:util';
import type { ITerraformDependable, TerraformResource } from 'cdktf';
import { Dependable, type IConstruct, type IDependable } from 'constructs';
import { denies, type PolicyRule } from './acl/rule';

/** A `Grant`, without the type of its principal. */
export class GrantTo<Receiver> implements ITerraformDependable, IDependable {
  /** Terraform address of the whole policy, because Terraform writes all of its rules at once. */
  readonly fqn: string;

  constructor(
    readonly principal: Receiver,
    /** The construct that the rule gives access to, such as a secret, a role or a key. */
    readonly from: IConstruct,
    /** The rule in its normal form. */
    readonly rule: PolicyRule,
    policy: TerraformResource,
  ) {
    this.fqn = policy.fqn;
    Dependable.implement(this, { dependencyRoots: [policy] });
  }

  get path(): string {
    return this.rule.path;
  }

  get capabilities(): PolicyRule['capabilities'] {
    return this.rule.capabilities;
  }

  toString(): string {
    const limited = Object.keys(limitsOf(this.rule)).length > 0 ? ' with limits' : '';
    return `${this.from.node.path} (${this.capabilities.join(', ')}${limited})`;
  }
}

/**
 * Explains why two grants on one path contradict each other, or returns `undefined`. Vault merges them: a deny wins, and the limits of
 * each apply to both. The access would be narrower, or wider, than each call reads.
 */
export function contradiction(a: GrantTo<unknown>, b: GrantTo<unknown>): string | undefined {
  if (a.path !== b.path) return undefined;
  if (denies(a.rule) !== denies(b.rule)) return 'the deny would override the other';
  if (!isDeepStrictEqual(limitsOf(a.rule), limitsOf(b.rule))) return 'the limits of each would apply to both';
  return undefined;
}

/** The parts of a rule that limit requests beyond their capability. */
function limitsOf(rule: PolicyRule): Partial<PolicyRule> {
  const { path: _path, capabilities: _capabilities, comment: _comment, line: _line, ...limits } = rule;
  return limits;
}
