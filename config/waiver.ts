/** An accepted exception from a rule. It is part of every report, and expires. */
export interface Waiver {
  /** ID of a guardrail or of a Checkov check. */
  readonly rule: string;
  /**
   * Construct path such as `prod-network/endpoints`. The waiver also applies to everything below it. A `*` matches any text between slashes.
   * Waivers of Checkov checks need `*`, because Checkov cannot skip a check for a single path.
   */
  readonly at: string;
  /** Why the exception is acceptable. */
  readonly reason: string;
  /** Team or person who is responsible for the exception. */
  readonly owner: string;
  /** Last day, for example `2027-06-30`. */
  readonly expires: string;
}
