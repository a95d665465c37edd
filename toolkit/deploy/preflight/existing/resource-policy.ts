import { matches } from '../../../../constructs/aws/policy';

type Texts = string | readonly string[];

/** A statement of the policy of a key or a bucket. */
export interface Statement {
  readonly Sid?: string;
  readonly Effect: 'Allow' | 'Deny';
  readonly Principal?: string | { readonly AWS?: Texts };
  readonly Action?: Texts;
  readonly NotAction?: Texts;
  readonly Resource?: Texts;
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, Texts>>>>;
}

/** What is known about a request before it is sent. */
export interface Request {
  readonly roleArn: string;
  readonly action: string;
  readonly resource: string;
  /** Values of condition keys, by their name in lower case. */
  readonly context?: Readonly<Record<string, string>>;
}

export function statementsOf(policy: string | undefined): readonly Statement[] {
  return policy ? [JSON.parse(policy).Statement ?? []].flat() : [];
}

export function isForEveryone({ Principal }: Statement): boolean {
  return principalsOf(Principal).includes('*');
}

/** Whether a statement applies to a request. `maybe`: this depends on something that the request does not have. */
export function applies(statement: Statement, request: Request): 'yes' | 'no' | 'maybe' {
  const { Principal, Action, NotAction, Resource = '*', Condition = {} } = statement;
  const { roleArn, action, resource } = request;
  const account = roleArn.split(':')[4]!;
  const names = ['*', account, `arn:aws:iam::${account}:root`, roleArn];
  const isListed = [Action ?? NotAction ?? []].flat().some((one) => matches(one.toLowerCase(), action.toLowerCase()));
  if (isListed === (Action === undefined) || ![Resource].flat().some((one) => matches(one, resource))) return 'no';
  if (Principal && !principalsOf(Principal).some((one) => names.includes(one))) return 'no';

  const context: Request['context'] = {
    'aws:principalarn': roleArn,
    'aws:principalaccount': account,
    'kms:calleraccount': account,
    'aws:securetransport': 'true',
    ...request.context,
  };
  const results = Object.entries(Condition).flatMap(([operator, keys]) =>
    Object.entries(keys).map(([key, values]) => holds(operator, [values].flat(), context[key.toLowerCase()])),
  );
  if (results.includes(false)) return 'no';
  return Principal && results.every((result) => result) ? 'yes' : 'maybe';
}

/** Undefined if the value or the operator is unknown. */
function holds(operator: string, values: readonly unknown[], actual: string | undefined): boolean | undefined {
  if (actual === undefined) return undefined;
  if (operator === 'Null') return String(values[0]) === 'false';
  if (!/^((String|Arn)(Not)?(Equals|Like)|Bool)(IfExists)?$/.test(operator)) return undefined;
  return values.some((value) => matches(String(value), actual)) !== operator.includes('Not');
}

function principalsOf(principal: Statement['Principal']): readonly string[] {
  return [(typeof principal === 'string' ? principal : principal?.AWS) ?? []].flat();
}
