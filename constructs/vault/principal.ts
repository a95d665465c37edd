import { Policy } from '@cdktf/provider-vault/lib/policy';
import { TerraformStack } from 'cdktf';
import { Construct, type IConstruct } from 'constructs';
import { z } from 'zod';
import { shown } from '../explain';
import { text } from '../formats';
import { checkProps, instanceOf, type PropSchemas } from '../props';
import { lazyText } from '../terraform/keep-text';
import { UserError } from '../user-error';
import { Acl } from './acl/acl';
import { type LintId, lintIds } from './acl/finding';
import { type Capability, PolicyDocument } from './acl/policy-document';
import { CAPABILITIES, type ParameterValue, type PolicyRule } from './acl/rule';
import { checkArgument, newName } from './arguments';
import { vaultName } from './formats';
import { contradiction, GrantTo } from './grant-to';
import { mistakesOf } from './policy-mistakes';

const BUILT_IN = ['root', 'default', 'default-ceiling', 'response-wrapping', 'control-group'];

const policyName = vaultName.refine((name) => !BUILT_IN.includes(name), {
  error: ({ input }) => `'${input}' is a policy of Vault itself, which this one would replace. Use a name of your own.`,
});

/** A rule without the settings of Vault Enterprise. */
type GrantedRule = Omit<PolicyRule, 'controlGroup' | 'line' | 'mfaMethods' | 'subscribeEventTypes'>;

const aConstruct = instanceOf(Construct, 'a construct');

const limits = z.record(z.string(), z.array(z.json() as z.ZodType<ParameterValue>)).exactOptional();
const ttlSeconds = z.number().positive().exactOptional();

const rule = z.strictObject({
  path: text(
    /^(?!\/?v1\/)(?!.*\/\/)\S(.*\S)?$/,
    'a path in a policy. Write it without // or /v1/, for example shop/data/app.',
  ).refine((path) => path !== '*', "'*' is everything in Vault. Name the paths."),
  capabilities: z
    .array(z.enum([...CAPABILITIES, 'deny']))
    .min(1)
    .refine(
      (all) => all.length === 1 || !all.includes('deny'),
      "Nothing applies beside 'deny'. Use it alone.",
    ) as z.ZodType<PolicyRule['capabilities']>,
  comment: z.string().exactOptional(),
  allowedParameters: limits,
  deniedParameters: limits,
  requiredParameters: z.array(z.string()).exactOptional(),
  minWrappingTtlSeconds: ttlSeconds,
  maxWrappingTtlSeconds: ttlSeconds,
} satisfies PropSchemas<GrantedRule>);

/**
 * A rule in the policy of a principal. The `grant…` methods return it: do not create one yourself. Resources that need the access can wait for it,
 * with `dependsOn` or `node.addDependency`.
 *
 * @example
 * const grant = kv.secret('stripe', { fields: { api_key: asked } }).grantRead(workload);
 * new Deployment(workload, { image: 'registry.example.org/checkout:1.0.0', port: 8080, callsVault: true }).node.addDependency(grant);
 */
export class Grant extends GrantTo<Principal> {}

/**
 * A person, workload or pipeline that logs in to Vault.
 *
 * It has exactly one policy, named after it. Grants add rules to the policy. Logins such as {@link KubernetesLogin} attach the policy
 * to roles of auth methods, so one workload can log in in several ways with the same access. The name of a role may differ from the
 * name of the policy: clients use the first, reviewers the second.
 *
 * @example
 * const support = new Principal(scope, 'shop-support');
 * kv.secret('helpdesk', { fields: { api_key: asked } }).grantRead(support);
 */
export class Principal extends Construct {
  readonly policyName: string;
  private readonly access = new PolicyDocument();
  private readonly granted: Grant[] = [];
  private readonly firstByPath = new Map<string, Grant>();
  private readonly policy: Policy;
  private readonly accepted = new Set<LintId>();
  private text: string | undefined;

  /** @param name Name of the principal and of its policy, unique in an environment. */
  constructor(scope: Construct, name: string) {
    super(scope, newName(scope, name, policyName));
    this.policyName = name;
    this.policy = new Policy(this, 'Policy', {
      name,
      policy: lazyText(this, () => this.hcl),
    });
    this.node.addValidation({ validate: () => (this.granted.length > 0 ? this.mistakes() : [grantedNothing]) });
  }

  /** Text of the policy, with the grants so far. */
  get hcl(): string {
    this.text ??= this.access.toHcl();
    return this.text;
  }

  /** All grants, in the order of the calls. */
  get grants(): readonly Grant[] {
    return this.granted;
  }

  /**
   * Adds a rule to the policy. Prefer the `grant…` methods of engines, which know the paths. The same rule again changes nothing.
   *
   * @param from What the access is to, such as an engine. It must be in the same stack, because the policy is in the state of this one.
   * @param capabilities `create`, `read`, `update`, `patch`, `delete`, `list`, `sudo`, `subscribe` or `recover`.
   * @throws when the path is denied to this principal, or granted with limits on parameters or wrapping.
   */
  allow(from: IConstruct, path: string, ...capabilities: readonly Capability[]): Grant {
    return this.add(from, { path, capabilities });
  }

  /** Denies a path, whatever the other policies of a token allow on it. A rule on a more specific path still allows that path. */
  deny(from: IConstruct, path: string): Grant {
    return this.add(from, { path, capabilities: ['deny'] });
  }

  /** Like {@link allow}, with limits on parameters or wrapping. All grants on one path need the same limits. */
  add(from: IConstruct, added: GrantedRule): Grant {
    const text = textOf(added);
    if (!valid.has(text)) {
      checkProps(this, rule, added);
      valid.add(text);
    }
    checkArgument(this, 'from', aConstruct, from);
    const [here, there] = [TerraformStack.of(this), TerraformStack.of(from)];
    if (here !== there) {
      throw new UserError(
        `${from.node.path} grants access to ${this.node.path}, which is in another stack. ` +
          `Create the principal in '${there.node.id}', or attach a policy of '${there.node.id}' to its group.`,
      );
    }
    try {
      this.access.add(added);
      this.text = undefined;
    } catch (error) {
      throw new UserError(`${this.node.path}: ${error instanceof Error ? error.message : error}`);
    }
    const grant = new Grant(this, from, this.access.rules.at(-1)!, this.policy);
    const earlier = this.firstByPath.get(grant.path);
    const why = earlier && contradiction(earlier, grant);
    if (why) {
      throw new UserError(
        `${this.node.path}: ${earlier} and ${grant} contradict each other on '${grant.path}': ${why}. ` +
          'Keep one of them, or use two principals.',
      );
    }
    if (!earlier) this.firstByPath.set(grant.path, grant);
    this.granted.push(grant);
    return grant;
  }

  /** Allows the holder of a token to renew it and look it up. For logins without Vault's policy `default`. */
  allowOwnToken(): readonly Grant[] {
    return [this.allow(this, 'auth/token/renew-self', 'update'), this.allow(this, 'auth/token/lookup-self', 'read')];
  }

  /**
   * Accepts findings of these kinds in the policy, such as `dead-rule`. The synthesis refuses them otherwise, and `strongroom acl lint` prints their
   * IDs. Use it for a policy that Vault had before.
   */
  accept(...findings: readonly LintId[]): void {
    checkArgument(this, 'findings', z.array(z.enum(lintIds)), findings);
    for (const one of findings) this.accepted.add(one);
  }

  /** Rules that are legal and probably not meant, each with the grants that it comes from. */
  private mistakes(): string[] {
    const { hcl } = this;
    if (flawless.has(hcl)) return [];
    const policy = { name: this.policyName, rules: this.access.rules };
    const found = mistakesOf(policy);
    if (found.length === 0) flawless.add(hcl);
    return found
      .filter(({ lint }) => !this.accepted.has(lint))
      .map(({ path, message, witness }) => {
        const matching = witness ? new Acl([policy]).matching(witness.path).map((match) => match.rule.path) : [];
        const by = this.granted.filter((grant) => [path, ...matching].includes(grant.path)).map(String);
        return `path "${path}": ${message} Granted by ${by.join(' and ')}.`;
      });
  }
}

/** Texts of valid rules. Most are in several policies. */
const valid = new Set<string>();

function textOf(value: unknown): string {
  try {
    return JSON.stringify(value);
  } catch {
    return shown(value);
  }
}

/** Texts of policies without mistakes. Most are the same in several environments, and linting takes longer than the rest of a principal. */
const flawless = new Set<string>();

/** Schema for constructs that take a principal. */
export const aPrincipal = instanceOf(Principal, 'a Principal');

const grantedNothing =
  'No access is granted to it, and Vault refuses an empty policy. Grant something, or remove the principal.';

/**
 * Adds a rule to the policy of `principal`. The `grant…` methods call it, because their argument may be anything.
 *
 * @param from What the access is to.
 */
export function grant(
  from: IConstruct,
  principal: Principal,
  path: string,
  ...capabilities: readonly Capability[]
): Grant {
  checkArgument(from, 'principal', aPrincipal, principal);
  return principal.allow(from, path, ...capabilities);
}
