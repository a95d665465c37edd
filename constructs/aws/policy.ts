/** A statement of an IAM policy that belongs to a role. */
export interface PolicyStatement {
  /** Name of the statement, of letters and digits. @default - none */
  readonly Sid?: string;
  /** Whether the statement allows or denies. */
  readonly Effect: 'Allow' | 'Deny';
  /** IAM actions, such as `s3:GetObject`. */
  readonly Action: string | readonly string[];
  /** ARNs, or `*`. */
  readonly Resource: string | readonly string[];
  /** Conditions in the form of IAM: operator, key, values. @default - none */
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>;
}

/** Who can change how a resource is protected, once its policy is attached. */
export interface Guards {
  readonly accountId: string;
  /** The only role that can. @default - every role whose own policies allow it, except `ciRoles` */
  readonly breakGlassRoleArn?: string;
  /** Names of the roles that CI has or creates. `*` matches any text. @default - none */
  readonly ciRoles?: string;
}

/** Condition of a denial that applies to everyone else. Undefined if there is nobody that it could apply to. */
export function unguarded({ accountId, breakGlassRoleArn, ciRoles }: Guards) {
  if (breakGlassRoleArn) return { ArnNotEquals: { 'aws:PrincipalArn': breakGlassRoleArn } };
  return ciRoles ? { ArnLike: { 'aws:PrincipalArn': `arn:aws:iam::${accountId}:role/${ciRoles}` } } : undefined;
}

/** The JSON of an AWS policy of any kind: for a role, a key, a bucket, an endpoint, or the trust policy of a role. */
export function policyJson(...statements: readonly object[]): string {
  return JSON.stringify({ Version: '2012-10-17', Statement: statements });
}

/** Whether a text matches a pattern. As in IAM, `*` matches any text, and `?` one character. */
export function matches(pattern: string, text: string): boolean {
  const escaped = pattern.replace(/[.+^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('?', '.').replace(/\*+/g, '.*')}$`, 'su').test(text);
}
