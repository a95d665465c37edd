/** Outcome of a check. */
export interface Finding {
  readonly verdict: 'ok' | 'warning' | 'failure' | 'unknown';
  /** What was found, in a few words. */
  readonly found: string;
  /** What to do, in the imperative. */
  readonly fix?: string;
}

export const ok = (found: string): Finding => ({ verdict: 'ok', found });
export const warning = (found: string, fix: string): Finding => ({ verdict: 'warning', found, fix });
export const failure = (found: string, fix: string): Finding => ({ verdict: 'failure', found, fix });
