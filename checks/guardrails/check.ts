import type { Project } from '../../config/project';
import type { Waiver } from '../../config/waiver';
import { loadProject } from '../../synth/load-project';
import { SynthesizedStack } from '../../synth/synthesized-stack';
import { builtInWaivers } from './built-in-waivers';
import type { Guardrail } from './guardrail';
import { guardrails as builtIn } from './index';
import { covers, validateWaivers } from './waivers';

/** A finding with its rule and its place, for reports. */
export interface PlacedFinding {
  readonly guardrail: Guardrail;
  /** Name of the stack. */
  readonly stack: string;
  /** Construct path. */
  readonly path: string;
  /** Terraform address. @default - the finding applies to the whole stack */
  readonly address?: string;
  readonly fix: string;
}

export interface CheckResult {
  readonly findings: readonly PlacedFinding[];
  readonly waived: readonly { readonly finding: PlacedFinding; readonly waiver: Waiver }[];
  /** Waivers of guardrails that match no finding. Waivers of Checkov checks are never in this list. */
  readonly unused: readonly Waiver[];
}

/**
 * Checks synthesized stacks, and applies the waivers of Strongroom and of the project.
 *
 * @throws Error if a waiver is expired or incomplete.
 */
export function checkStacks(stacks: readonly SynthesizedStack[], project: Project = loadProject()): CheckResult {
  // A project's guardrail reports the stack that it was given, so its findings have the same type as ours.
  const guardrails = [...builtIn, ...(project.guardrails as readonly Guardrail[])];
  const today = new Date().toISOString().slice(0, 10);
  validateWaivers(project.waivers, today, guardrails);
  const { unused, ...result } = check(stacks, waiversOf(project), today, guardrails);
  return { ...result, unused: unused.filter((waiver) => !builtInWaivers.includes(waiver)) };
}

/** Strongroom's waivers, then those of the project. */
export function waiversOf(project: Project): readonly Waiver[] {
  return [...builtInWaivers, ...project.waivers];
}

/** Formats a finding: rule, construct path, reason and fix. */
export function findingText({ guardrail, path, fix }: PlacedFinding): string {
  return `${guardrail.id} ${path}\n  ${guardrail.why}\n  Fix: ${fix}`;
}

/**
 * Checks every stack against every guardrail. Findings are sorted by stack, then by guardrail, then by address.
 *
 * @param today Date such as `2026-11-22`. A waiver has no effect after its last day.
 */
export function check(
  stacks: readonly SynthesizedStack[],
  waivers: readonly Waiver[],
  today: string,
  guardrails: readonly Guardrail[] = builtIn,
): CheckResult {
  const valid = waivers.filter(({ expires }) => today <= expires);
  const findings: PlacedFinding[] = [];
  const waived: { finding: PlacedFinding; waiver: Waiver }[] = [];
  for (const finding of stacks.flatMap((stack) => findingsIn(stack, stacks, guardrails))) {
    const waiver = valid.find(
      (candidate) => candidate.rule === finding.guardrail.id && covers(candidate, finding.path),
    );
    if (waiver) waived.push({ finding, waiver });
    else findings.push(finding);
  }
  const used = new Set(waived.map(({ waiver }) => waiver));
  const isGuardrail = ({ rule }: Waiver) => guardrails.some(({ id }) => id === rule);
  return { findings, waived, unused: valid.filter((waiver) => isGuardrail(waiver) && !used.has(waiver)) };
}

function findingsIn(
  stack: SynthesizedStack,
  all: readonly SynthesizedStack[],
  guardrails: readonly Guardrail[],
): readonly PlacedFinding[] {
  return guardrails
    .filter(({ skipsDisposable }) => !(skipsDisposable && stack.environment.disposable))
    .flatMap((guardrail) =>
      guardrail
        .check(stack, all)
        .map(({ at, fix }) =>
          at instanceof SynthesizedStack
            ? { guardrail, stack: stack.name, path: stack.name, fix }
            : { guardrail, stack: stack.name, path: at.path, address: at.address, fix },
        )
        .sort((a, b) => (a.address ?? '').localeCompare(b.address ?? '')),
    );
}
