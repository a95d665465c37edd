import { type Condition, type Context, like, likeArn, meets } from './condition';

type Texts = string | readonly string[];
type Principals = '*' | Readonly<Partial<Record<'AWS' | 'Service' | 'Federated', Texts>>>;

export interface Statement {
  readonly Sid?: string;
  readonly Effect: 'Allow' | 'Deny';
  readonly Principal?: Principals;
  readonly NotPrincipal?: Principals;
  readonly Action?: Texts;
  readonly NotAction?: Texts;
  readonly Resource?: Texts;
  readonly NotResource?: Texts;
  readonly Condition?: Condition;
}

const elements = ['Sid', 'Effect', 'Condition', 'Principal', 'Action', 'Resource'];
const known = new Set([...elements, ...['Principal', 'Action', 'Resource'].map((element) => `Not${element}`)]);

/** A request to AWS. */
export interface Asked {
  readonly action: string;
  /** ARN. `*` for an action that has no resource. */
  readonly resource: string;
  readonly context: Context;
}

const parsed = new Map<string, readonly Statement[]>();

/** @throws Error for an element that is not implemented here, and for a variable. */
export function statementsOf(policy: string): readonly Statement[] {
  const found = parsed.get(policy) ?? parse(policy);
  parsed.set(policy, found);
  return found;
}

function parse(policy: string): readonly Statement[] {
  const { Statement }: { Statement: Statement | readonly Statement[] } = JSON.parse(policy);
  const statements = [Statement].flat();
  for (const statement of statements) {
    const unknown = Object.keys(statement).find((element) => !known.has(element));
    if (unknown) throw new Error(`test/constructs/ci/statement.ts does not implement the element ${unknown}. Add it.`);
    const [variable] = /\$\{.*?\}/.exec(JSON.stringify(statement)) ?? [];
    if (variable) throw new Error(`The policy contains ${variable}. Replace it before the policy is evaluated.`);
  }
  return statements;
}

/** Whether action, resource and condition of a statement match. It says nothing about the principal. */
export function isAbout(statement: Statement, { action, resource, context }: Asked): boolean {
  const { Action, NotAction, Resource, NotResource, Condition } = statement;
  const isAction = (pattern: string) => like(pattern.toLowerCase(), action.toLowerCase());
  const isResource = (pattern: string) => pattern === '*' || likeArn(pattern, resource);
  return (
    (NotAction ? ![NotAction].flat().some(isAction) : [Action ?? []].flat().some(isAction)) &&
    // A resource policy without a resource is about the one that it belongs to.
    (NotResource ? ![NotResource].flat().some(isResource) : [Resource ?? '*'].flat().some(isResource)) &&
    meets(context, Condition)
  );
}

/** How a resource policy names a principal. It decides what else limits a permission that the policy grants. */
type Naming = 'session' | 'role' | 'account';

/**
 * How a statement of a resource policy names a principal. Undefined if the statement is about others.
 *
 * @param principal ARN of a role, user or identity provider, or name of a service.
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_principal.html
 */
export function naming({ Principal, NotPrincipal }: Statement, principal: string): Naming | undefined {
  const names = namesOf(principal);
  const named = (principals: Principals, name: string) =>
    principals === '*' || [principals[names.type] ?? []].flat().some((one) => one === '*' || one === name);
  if (Principal) return names.all.find(([, name]) => named(Principal, name))?.[0];
  if (!NotPrincipal) return undefined;
  // AWS may check the account first, then the role, then the session. An exception has to name all of them.
  return names.all.every(([, name]) => named(NotPrincipal, name)) ? undefined : 'session';
}

/** A request by a role comes from a session, here always with the name `session`. */
function namesOf(principal: string): {
  readonly type: 'AWS' | 'Service' | 'Federated';
  readonly all: readonly (readonly [Naming, string])[];
} {
  if (principal.endsWith('.amazonaws.com')) return { type: 'Service', all: [['session', principal]] };
  if (/:(oidc|saml)-provider\//.test(principal)) return { type: 'Federated', all: [['session', principal]] };
  const account = accountOf(principal);
  const root = ['account', `arn:aws:iam::${account}:root`] as const;
  if (!principal.includes(':role/')) return { type: 'AWS', all: [['session', principal], root] };
  const session = `arn:aws:sts::${account}:assumed-role/${principal.split('/').at(-1)}/session`;
  return { type: 'AWS', all: [['session', session], ['role', principal], root] };
}

/** Account in an ARN. Empty for a bucket. */
export function accountOf(arn: string): string {
  return arn.split(':')[4] ?? '';
}
