import { type CheckResult, checkStacks } from '../checks/guardrails/check';
import { synthesize } from '../synth/synthesize';
import type { Synthesis } from '../synth/synthesize-app';

type All = Synthesis & CheckResult;

const shared = globalThis as { synthesized?: All };

/** Every environment as `npm start` synthesizes and checks it, once for all test files of a process. Nothing is written. */
export function synthesizeAll(): All {
  shared.synthesized ??= synthesized();
  return shared.synthesized;
}

function synthesized(): All {
  const synthesis = synthesize();
  return { ...synthesis, ...checkStacks(synthesis.stacks) };
}
