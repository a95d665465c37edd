/** A resource, data source, provider or other block, as Terraform will read it. */
export interface SynthesizedElement {
  /** Type of a resource or data source, for example `aws_kms_key`. Name of any other element. */
  readonly type: string;
  /** Terraform address, for example `aws_kms_key.unseal`. */
  readonly address: string;
  /** Construct path, for example `prod-seal/unseal-key/Resource`. Name of the stack if the element has no path. */
  readonly path: string;
  /** Arguments by their Terraform names, for example `enable_key_rotation`. Text has no escapes: `$${` is `${` here. */
  readonly config: Readonly<Record<string, unknown>>;
  /** Arguments with Terraform's escapes, which tell text from expressions. @default - the same as `config` */
  readonly written?: Readonly<Record<string, unknown>>;
}

/** A stack as a guardrail sees it. It is parsed from Terraform JSON, so it includes overrides. */
export interface CheckedStack {
  /** Full name of the stack, for example `prod-network`. */
  readonly name: string;
  /** Name without the environment: `network`, `vault`, `tenant-billing`. */
  readonly part: string;
  /** The environment that has the stack. */
  readonly environment: {
    /** Name of the environment. */
    readonly name: string;
    /** ID of its AWS account. */
    readonly account: string;
    /** Whether it has `disposable: true`. */
    readonly disposable: boolean;
    /** Whether it has `production: true`. */
    readonly production: boolean;
  };
  /** Content of its `cdk.tf.json`. */
  readonly json: Readonly<Record<string, unknown>>;
  /** Returns the resources of a type, for example `aws_kms_key`. */
  resources(type: string): readonly SynthesizedElement[];
  /** Returns the data sources of a type. */
  data(type: string): readonly SynthesizedElement[];
  /** Returns the resources of all types. */
  allResources(): readonly SynthesizedElement[];
}

/** A place that breaks a rule. */
export interface Finding<Stack = CheckedStack> {
  readonly at: SynthesizedElement | Stack;
  /** What to do about the finding, as sentences in the imperative. */
  readonly fix: string;
}

/**
 * A rule that every stack must follow. A finding stops the synthesis, unless a waiver covers it.
 *
 * @example
 * const noQueues: Guardrail = {
 *   id: 'ACME-01',
 *   title: 'No stack has a queue',
 *   why: 'Queues belong to the repositories of applications.',
 *   check: (stack) => stack.resources('aws_sqs_queue').map((at) => ({ at, fix: 'Remove the queue.' })),
 * };
 */
export interface Guardrail<Stack = CheckedStack> {
  /** ID for waivers and reports, such as `ACME-01`. Your own cannot begin with `SR-` or `CKV`. Never change it. */
  readonly id: string;
  /** What is true of every stack that follows the rule. */
  readonly title: string;
  /** What can go wrong otherwise. */
  readonly why: string;
  /** IDs of the same check in Checkov (`CKV…`) and Trivy (`AWS-…`). @default - there is none */
  readonly sameAs?: readonly string[];
  /** Whether the rule skips disposable environments, which have no data to lose. @default false */
  readonly skipsDisposable?: boolean;
  /**
   * Returns a `{ at, fix }` for each place that breaks the rule. `at` is an element or the stack, and `fix` says what to do.
   *
   * @param all Stacks of all environments, for rules that compare environments.
   */
  check(stack: Stack, all?: readonly Stack[]): readonly Finding<Stack>[];
}
