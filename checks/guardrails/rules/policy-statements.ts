import { listsAction } from '../../../constructs/aws/internal/actions';
import { type Block, blocks, isBlock, texts } from '../../../synth/terraform-json';

/** A statement of an IAM policy, with a list for everything that can be one. */
export interface Statement {
  readonly allows: boolean;
  readonly actions: readonly string[];
  readonly notActions: readonly string[];
  /** `*` for a statement with NotResource. */
  readonly resources: readonly string[];
  readonly notResources: readonly string[];
  /** `*` means everyone. Empty in an identity policy. */
  readonly principals: readonly string[];
  /** Whether the statement has NotAction or NotPrincipal, and therefore applies to everything else. */
  readonly inverted: boolean;
  readonly conditions: readonly Block[];
}

/** The statements of a policy. @returns undefined for an expression, which only Terraform can evaluate. */
export function statements(policy: unknown): readonly Statement[] | undefined {
  const document = parse(policy);
  if (!isBlock(document)) return undefined;
  return blocks(document['Statement']).map((statement) => {
    const principal = statement['Principal'];
    return {
      allows: statement['Effect'] === 'Allow',
      actions: texts(statement['Action']),
      notActions: texts(statement['NotAction']),
      resources: 'NotResource' in statement ? ['*'] : texts(statement['Resource']),
      notResources: texts(statement['NotResource']),
      principals: isBlock(principal) ? Object.values(principal).flatMap(texts) : texts(principal),
      inverted: 'NotAction' in statement || 'NotPrincipal' in statement,
      conditions: blocks(statement['Condition']),
    };
  });
}

/** Whether a statement applies to an action, by its name, a wildcard or NotAction. */
export function coversAction({ actions, notActions }: Statement, action: string): boolean {
  return notActions.length > 0 ? !listsAction(notActions, action) : listsAction(actions, action);
}

/** Whether a pattern of actions has only wildcards after its service, as `*` and `s3:*` do. */
export function isAllActions(pattern: string): boolean {
  return /^([^:]+:)?\?*\*[*?]*$/.test(pattern);
}

/** Whether a statement lists all actions of a service, such as `kms`. */
export function coversService({ actions }: Statement, service: string): boolean {
  return actions.filter(isAllActions).some((pattern) => listsAction(pattern.split(':')[0]!, service));
}

/** Whether the policy of a key, secret or bucket denies `action` on it, to a group of principals that a condition names, or to everyone. */
export function denies(policy: unknown, action: string): boolean {
  // Such a policy can name only its own resource, and the objects of a bucket.
  const isOwn = (arn: string) => !(action.startsWith('s3:') && arn.includes('/'));
  return (statements(policy) ?? [])
    .filter(({ allows, principals }) => !allows && principals.includes('*'))
    .filter(({ resources, notResources }) => resources.some(isOwn) && !notResources.some(isOwn))
    .filter((statement) => statement.actions.includes(action) || dependsOnlyOnCaller(statement))
    .some((statement) => coversAction(statement, action));
}

/** Whether the conditions name only the caller. A caller can avoid other denials, for example by using TLS. */
function dependsOnlyOnCaller({ conditions }: Statement): boolean {
  const keys = conditions.flatMap(Object.values).flatMap(blocks).flatMap(Object.keys);
  return keys.every((key) => /^aws:(PrincipalArn|userid)$/i.test(key));
}

function parse(policy: unknown): unknown {
  try {
    return typeof policy === 'string' ? JSON.parse(policy) : undefined;
  } catch {
    return undefined;
  }
}
