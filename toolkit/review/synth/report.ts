import { join } from 'node:path';
import { type AccessSummary, accessSummary } from '../../../checks/access/report';
import type { CheckResult } from '../../../checks/guardrails/check';
import { type NotChecked, notChecked } from '../../../checks/guardrails/not-checked';
import type { Environment } from '../../../config/environment';
import { placeholdersIn } from '../../../config/placeholders';
import type { Project } from '../../../config/project';
import { supportWarning } from '../../../config/versions';
import type { Waiver } from '../../../config/waiver';
import type { Synthesis } from '../../../synth/synthesize-app';
import { waves } from '../../../synth/waves';
import { counted } from '../../text';
import { type CostEstimate, costEstimate, monthlyCost } from './monthly-cost';
import { type PodRequests, podRequests } from './pod-requests';

/** An environment, as `strongroom synth --json` prints it. */
export interface EnvironmentReport {
  readonly name: string;
  readonly account: string;
  readonly region: string;
  readonly stacks: readonly {
    readonly name: string;
    /** Starts at 1. A stack needs only stacks of earlier waves. */
    readonly wave: number;
    readonly resources: number;
    readonly findings: number;
    readonly waived: number;
    /** Fixed cost in USD. Null if the price of the region or of an instance type is unknown. */
    readonly monthlyCost: number | null;
    readonly podRequests: PodRequests;
    /** File that Terraform reads. */
    readonly json: string;
  }[];
  /** Fixed cost of all stacks. Unlike their `monthlyCost`, it also has a figure for a region without prices. */
  readonly estimatedCost: CostEstimate;
  /** Problems that stop nothing yet. */
  readonly warnings: readonly string[];
  readonly access: AccessSummary;
  readonly findings: readonly {
    readonly rule: string;
    readonly at: string;
    readonly why: string;
    readonly fix: string;
  }[];
  /** Guardrails that cannot be checked for an existing part. */
  readonly notChecked: readonly NotChecked[];
  /** Waivers of guardrails that apply to this environment. Those of Checkov are in `.checkov.yaml`. */
  readonly waivers: readonly Waiver[];
}

/** A report, with what only its text shows. */
export interface Outcome {
  readonly report: EnvironmentReport;
  /** Number of example values. */
  readonly examples: number;
  /** The other warnings. `at` is a construct path without the name of the environment. */
  readonly warnings: readonly { readonly at?: string; readonly message: string }[];
  /** USD by the name of a stack, with the prices of another region where a region has none. */
  readonly costs: ReadonlyMap<string, number | null>;
}

export function outcomeOf(
  environment: Environment,
  { organization }: Project,
  synthesis: Synthesis,
  { findings, waived }: CheckResult,
  now: Date,
): Outcome {
  const { name, account, region, cluster } = environment;
  const examples = placeholdersIn(environment, organization).length;
  const own = synthesis.stacks.filter(({ environment }) => environment.name === name);
  const names = new Set(own.map((stack) => stack.name));
  const ownFindings = findings.filter(({ stack }) => names.has(stack));
  const ownWaived = waived.filter(({ finding }) => names.has(finding.stack));
  const support = supportWarning(cluster.kubernetesVersion, now);
  const ofConstructs = synthesis.warnings.filter(({ stack }) => names.has(stack));
  const report: EnvironmentReport = {
    name,
    account,
    region,
    stacks: waves(own).flatMap((wave, index) =>
      wave.map((stack) => ({
        name: stack.name,
        wave: index + 1,
        resources: stack.allResources().length,
        findings: ownFindings.filter((finding) => finding.stack === stack.name).length,
        waived: ownWaived.filter(({ finding }) => finding.stack === stack.name).length,
        monthlyCost: monthlyCost(stack) ?? null,
        podRequests: podRequests(stack),
        json: join(stack.directory, 'cdk.tf.json'),
      })),
    ),
    estimatedCost: costEstimate(own),
    warnings: [
      support ?? [],
      examples > 0 ? `${counted(examples, 'example value')}. To list them: npx strongroom preflight ${name}` : [],
      ofConstructs.map(({ path, message }) => `${path}: ${message}`),
    ].flat(),
    access: accessSummary(own),
    findings: ownFindings.map(({ guardrail, path, fix }) => ({
      rule: guardrail.id,
      at: path,
      why: guardrail.why,
      fix,
    })),
    notChecked: notChecked(environment),
    waivers: [...new Set(ownWaived.map(({ waiver }) => waiver))],
  };
  const warnings = [
    ...(support ? [{ message: support }] : []),
    ...ofConstructs.map(({ path, message }) => ({ at: path.slice(name.length + 1), message })),
  ];
  const costs = new Map(own.map((stack) => [stack.name, costEstimate([stack]).monthly]));
  return { report, examples, warnings, costs };
}
