import { join } from 'node:path';
import { type AccessSummary, accessSummary } from '../checks/access/report';
import { type CheckResult, checkStacks, findingText, type PlacedFinding, waiversOf } from '../checks/guardrails/check';
import type { Environment } from '../config/environment';
import { placeholdersIn } from '../config/placeholders';
import { supportWarning } from '../config/versions';
import type { Waiver } from '../config/waiver';
import { loadProject } from '../synth/load-project';
import { environmentNamed, synthesize } from '../synth/synthesize';
import type { Synthesis } from '../synth/synthesize-app';
import { waves } from '../synth/waves';
import { writeSynthesizedFiles } from './generated-files';
import { monthlyCost } from './monthly-cost';
import { colour, counted, paragraph, table } from './output';
import { type PodRequests, podRequests } from './pod-requests';

interface SynthOptions {
  readonly env?: string;
  readonly json?: boolean;
}

/** Writes the stacks of all environments. If a guardrail has a finding, writes nothing and exits with 2. */
export function synth({ env, json }: SynthOptions): void {
  // An unknown name is refused before the synthesis, which takes seconds.
  if (env !== undefined) environmentNamed(loadProject().environments, env);
  const synthesis = synthesize();
  const { environments, outdir, write } = synthesis;
  const wanted = environments.filter(({ name }) => name === (env ?? name));
  const result = checkStacks(synthesis.stacks);
  const accepted = result.findings.length === 0;
  if (accepted) {
    writeSynthesizedFiles(loadProject(), synthesis.stacks);
    write();
  } else process.exitCode = 2;

  const reports = wanted.map((environment) => reportOf(environment, synthesis, result));
  if (json) {
    console.log(JSON.stringify(reports, null, 2));
    return;
  }
  for (const report of reports) console.log(`${environmentLines(report).join('\n')}\n`);
  const checkov = waiversOf(loadProject()).filter(({ rule }) => rule.startsWith('CKV'));
  if (checkov.length > 0) console.log(`${checkov.flatMap(waiverLines).join('\n')}\n`);
  for (const { rule, at } of result.unused) {
    console.log(colour.yellow(`The waiver of ${rule} at '${at}' is not needed. Delete it from strongroom.config.ts.`));
  }
  console.log(totalOf(reports, result.findings));
  console.log(
    accepted
      ? `Terraform reads ${join(outdir, 'stacks', '<stack>', 'cdk.tf.json')}\nin the order of ${join(outdir, 'manifest.json')}`
      : `Nothing was written to ${outdir}\nFix the findings, or waive them in strongroom.config.ts.`,
  );
}

/** An environment, as `strongroom synth --json` prints it. */
interface EnvironmentReport {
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
  /** Problems that stop nothing yet. */
  readonly warnings: readonly string[];
  readonly access: AccessSummary;
  readonly findings: readonly {
    readonly rule: string;
    readonly at: string;
    readonly why: string;
    readonly fix: string;
  }[];
  /** Waivers of guardrails that apply to this environment. Those of Checkov are in `.checkov.yaml`. */
  readonly waivers: readonly Waiver[];
}

function reportOf(
  environment: Environment,
  { stacks }: Synthesis,
  { findings, waived }: CheckResult,
): EnvironmentReport {
  const { name, account, region, cluster } = environment;
  const examples = placeholdersIn(environment, loadProject().organization).length;
  const own = stacks.filter(({ environment }) => environment.name === name);
  const names = new Set(own.map((stack) => stack.name));
  const ownFindings = findings.filter(({ stack }) => names.has(stack));
  const ownWaived = waived.filter(({ finding }) => names.has(finding.stack));
  return {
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
    warnings: [
      supportWarning(cluster.kubernetesVersion, new Date()) ?? [],
      examples > 0 ? `${counted(examples, 'example value')}. To list them: npx strongroom preflight ${name}` : [],
    ].flat(),
    access: accessSummary(own),
    findings: ownFindings.map(({ guardrail, path, fix }) => ({
      rule: guardrail.id,
      at: path,
      why: guardrail.why,
      fix,
    })),
    waivers: [...new Set(ownWaived.map(({ waiver }) => waiver))],
  };
}

function environmentLines(report: EnvironmentReport): readonly string[] {
  const { name, account, region, stacks, warnings, access, waivers } = report;
  const dash = colour.dim('-');
  const rows = stacks.map((stack) => [
    stack.wave,
    stack.name,
    stack.resources,
    stack.findings > 0 ? colour.red(String(stack.findings)) : dash,
    stack.waived > 0 ? String(stack.waived) : dash,
    ...[stack.podRequests.cores, stack.podRequests.memoryGiB].map((amount) => Number(amount.toFixed(1)) || dash),
    stack.monthlyCost === null ? '?' : Math.round(stack.monthlyCost) || dash,
  ]);
  const known = stacks.flatMap(({ monthlyCost }) => monthlyCost ?? []);
  const total =
    known.length < stacks.length ? '?' : Math.round(known.reduce((sum, cost) => sum + cost, 0)).toLocaleString('en-US');
  return [
    `${colour.bold(name)} ${colour.dim(`in ${region}, account ${account}, $${total} a month without traffic`)}`,
    table(['wave', 'stack', 'resources', 'findings', 'waived', 'cores', 'GiB', '$/month'], rows),
    ...warnings.flatMap((warning) => paragraph('', warning)).map(colour.yellow),
    ...accessLines(access),
    ...waivers.flatMap(waiverLines),
  ];
}

function accessLines({ principals, rules, escalating }: AccessSummary): readonly string[] {
  const size = `Vault: ${counted(principals, 'principal')}, ${counted(rules, 'rule')}`;
  if (escalating.length === 0) return [`${size}; none can escalate its privileges`];
  return [
    `${size}; ${colour.yellow(`${escalating.length} can escalate their privileges`)}:`,
    ...paragraph('  ', escalating.join(', ')),
  ];
}

function waiverLines({ rule, at, reason, owner, expires }: Waiver): readonly string[] {
  return [`${colour.yellow(rule)} waived at ${at} until ${expires} by ${owner}`, ...paragraph('  ', reason)];
}

function totalOf(reports: readonly EnvironmentReport[], findings: readonly PlacedFinding[]): string {
  const stacks = reports.flatMap((report) => report.stacks);
  const resources = stacks.reduce((sum, stack) => sum + stack.resources, 0);
  const verdict = (findings.length > 0 ? colour.red : colour.green)(counted(findings.length, 'finding'));
  const size = [
    counted(reports.length, 'environment'),
    counted(stacks.length, 'stack'),
    counted(resources, 'resource'),
  ];
  return [...findings.map(findingText), [...size, verdict].join(', ')].join('\n');
}
