import type { Finding } from '../../../checks/compliance/finding';
import type { Environment } from '../../../config/environment';
import type { EnvironmentContext } from '../../context';

/** One check. It reads, and changes nothing. */
export interface Check {
  /** Stable name, for scripts. */
  readonly id: string;
  /** Why it matters. */
  readonly why: string;
  /** Persona with permission for the requests to Vault. @default - no token is needed */
  readonly persona?: string;
  /** Whether the report of an environment has this check. @default - that of every environment */
  readonly concerns?: (environment: Environment) => boolean;
  /** @throws Error if the check cannot be done. Its verdict is `unknown` then. */
  run(context: CheckContext): Promise<Finding>;
}

/** Input of all checks. */
export interface CheckContext extends Pick<EnvironmentContext, 'project' | 'environment' | 'stacks' | 'identity'> {
  readonly now: Date;
}

/** Whole days from `now` to `date`. Negative if the date has passed. */
export function daysUntil(date: Date, now: Date): number {
  return Math.floor((date.getTime() - now.getTime()) / 86_400_000);
}

export function dateOf(date: Date): string {
  return date.toISOString().slice(0, 10);
}

/** A check with its finding, as `strongroom doctor --json` prints it. */
export interface Result extends Finding {
  readonly check: string;
  readonly why: string;
}

/** The result of `doctor`, `preflight` and `verify`. */
export interface CheckReport {
  readonly results: readonly Result[];
}
