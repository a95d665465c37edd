import { listsAction } from '../../../../constructs/aws/internal/actions';
import { type Answer, allOf, answerOf, anyOf, not } from './answer';
import { type Conditions, type KnownKeys, matchesValue, meetsConditions } from './policy-conditions';

type Texts = string | readonly string[];
type Principals = string | { readonly AWS?: Texts; readonly CanonicalUser?: Texts };

/** A statement of the policy of a key or a bucket. */
export interface Statement {
  readonly Sid?: string;
  readonly Effect: 'Allow' | 'Deny';
  readonly Principal?: Principals;
  readonly NotPrincipal?: Principals;
  readonly Action?: Texts;
  readonly NotAction?: Texts;
  readonly Resource?: Texts;
  readonly NotResource?: Texts;
  readonly Condition?: Conditions;
}

/** What is known about a request before it is sent. */
export interface Request {
  /** A role with a permissions boundary, as the roles of CI and of Vault have. */
  readonly roleArn: string;
  readonly action: string;
  readonly resource: string;
  readonly context?: KnownKeys;
}

/** Completes "ask the owner to …", for a denial with NotPrincipal. */
export const replaceNotPrincipal =
  'replace NotPrincipal with the condition ArnNotEquals on aws:PrincipalArn, and exempt';

export function statementsOf(policy: string | undefined): readonly Statement[] {
  if (!policy) return [];
  // In the older version of the language, a variable is plain text.
  const hasVariables = JSON.parse(policy).Version === '2012-10-17';
  const escaped = hasVariables ? policy : policy.replaceAll('$', () => `\${$}`);
  return [JSON.parse(escaped).Statement ?? []].flat();
}

/** Whether a statement applies to strangers too. */
export function isForEveryone({ Principal, NotPrincipal }: Statement): boolean {
  return NotPrincipal ? !namesIn(NotPrincipal).includes('*') : namesIn(Principal).includes('*');
}

/** Whether a statement applies to a request. */
export function applies(statement: Statement, request: Request): Answer {
  return allOf([coversRole(statement, request.roleArn), coversRequest(statement, request)]);
}

/** As {@link applies}, but ignores the principals of the statement. */
export function coversRequest(statement: Statement, { roleArn, action, resource, context }: Request): Answer {
  const { Action = [], NotAction, Resource = [], NotResource, Condition = {} } = statement;
  const known = {
    'aws:principalarn': roleArn,
    'aws:principalaccount': accountOf(roleArn),
    'kms:calleraccount': accountOf(roleArn),
    'aws:securetransport': 'true',
    ...context,
  };
  const listsResource = (patterns: Texts) =>
    anyOf([patterns].flat().map((pattern) => matchesValue(pattern, resource, known)));
  return allOf([
    answerOf(NotAction ? !listsAction(NotAction, action) : listsAction(Action, action)),
    NotResource ? not(listsResource(NotResource)) : listsResource(Resource),
    meetsConditions(Condition, known),
  ]);
}

function coversRole({ Effect, Principal, NotPrincipal }: Statement, roleArn: string): Answer {
  if (!NotPrincipal) return listsRole(Principal, roleArn);
  // A denial cannot exempt a role with a permissions boundary.
  // https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_notprincipal.html
  return Effect === 'Deny' ? 'yes' : not(listsRole(NotPrincipal, roleArn));
}

function listsRole(principals: Principals | undefined, roleArn: string): Answer {
  const account = accountOf(roleArn);
  const names = namesIn(principals);
  if (['*', account, `arn:aws:iam::${account}:root`, roleArn].some((name) => names.includes(name))) return 'yes';
  // Neither the name of the session nor the canonical ID of the account is known.
  const sessions = `arn:aws:sts::${account}:assumed-role/${roleArn.split('/').at(-1)}/`;
  const hasCanonicalUser = typeof principals === 'object' && 'CanonicalUser' in principals;
  return hasCanonicalUser || names.some((name) => name.startsWith(sessions)) ? 'maybe' : 'no';
}

function namesIn(principals: Principals | undefined): readonly string[] {
  return [(typeof principals === 'string' ? principals : principals?.AWS) ?? []].flat();
}

function accountOf(arn: string): string {
  return arn.split(':')[4]!;
}
