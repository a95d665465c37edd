import type { Guardrail } from '../../../checks/guardrails/guardrail';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';

const production = { name: 'prod', account: '111122223333', disposable: false, production: true };

/** A production stack with this JSON. */
export function stackOf(json: Block, part = 'network', environment = production): SynthesizedStack {
  const name = `${environment.name}-${part}`;
  return new SynthesizedStack({ name, environment, dependencies: [], directory: 'unused' }, json);
}

/** Places of the findings of `guardrail`: addresses, or the name of the stack. */
export function findings(guardrail: Guardrail, json: Block, part?: string): readonly string[] {
  return guardrail.check(stackOf(json, part)).map(({ at }) => (at instanceof SynthesizedStack ? at.name : at.address));
}

/** A stack with one resource, `<type>.it`. */
export function resource(type: string, config: Block): Block {
  return { resource: { [type]: { it: config } } };
}

/** An IAM policy with these statements. */
export function policy(...statements: readonly Block[]): string {
  return JSON.stringify({ Version: '2012-10-17', Statement: statements });
}
