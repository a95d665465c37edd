/** An accepted exception from a rule. It is part of every report, and expires. */
export interface Waiver {
  /** ID of a guardrail, of a Checkov check, or of a vulnerability in an image, such as `CVE-2024-45337`. */
  readonly rule: string;
  /**
   * Construct path such as `prod-network/endpoints`. The waiver also applies to everything below it. A `*` matches any text between slashes.
   * Waivers of Checkov checks need `*`, because Checkov cannot skip a check for a single path. For a vulnerability, name the image.
   */
  readonly at: string;
  /** Why the exception is acceptable. */
  readonly reason: string;
  /** Team or person who is responsible for the exception. */
  readonly owner: string;
  /** Last valid day, for example `2027-06-30`. After it, the synthesis fails. For a vulnerability, only the scan of images fails. */
  readonly expires: string;
}
