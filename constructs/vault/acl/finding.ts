import type { Request } from './acl';

type LintId =
  | 'inner-star'
  | 'shadowed-deny'
  | 'shadowing-exact'
  | 'dead-rule'
  | 'list-order'
  | 'wrapping-impossible'
  | 'narrowing-merge'
  | 'capitals'
  | 'root'
  | 'template-name'
  | 'template-unknown';

export interface Finding {
  readonly lint: LintId;
  readonly policy: string;
  /** @default - the finding is about the whole policy */
  readonly path?: string;
  readonly line?: number;
  /** What is wrong, and how to fix it. */
  readonly message: string;
  /** A request that shows the problem: {@link Acl} decides it in an unexpected way. */
  readonly witness?: Request;
}
