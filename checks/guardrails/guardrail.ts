import type * as contract from '../../config/guardrail';
import type { SynthesizedStack } from '../../synth/synthesized-stack';

/** Strongroom's own guardrails see more of a stack than those of a project. */
export type Guardrail = contract.Guardrail<SynthesizedStack>;
export type Finding = contract.Finding<SynthesizedStack>;
