import { References } from '../../../synth/references';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Adoption } from './adoption';
import { haveSameRules } from './policy-text';

/**
 * Compares the synthesized tenant with Vault: it has the adopted objects and no others, and each policy has the rules that Vault applies.
 *
 * @throws Error otherwise, which is a defect of this program.
 */
export function verify(stack: SynthesizedStack, { vault, adopted }: Adoption): void {
  const declared = new Set(stack.allResources().map((one) => stack.identityOf(one)?.id ?? one.address));
  const references = new References(stack);
  const texts = new Map(vault.policies.map(({ name, text }) => [name, text]));
  const accessors = new Map(vault.auths.map(({ path, accessor }) => [path, accessor]));
  const asApplied = (text: string) =>
    text.replace(
      /\$\{[^{}]+\.accessor\}/g,
      (one) => accessors.get(String(references.element(one)?.config['path'])) ?? one,
    );
  const faults = [
    ...[...declared].filter((path) => !adopted.has(path)).map((path) => `create ${path}`),
    ...[...adopted.keys()].filter((path) => !declared.has(path)).map((path) => `lack ${path}`),
    ...stack
      .resources('vault_policy')
      .filter(
        ({ config }) => !haveSameRules(asApplied(String(config['policy'])), texts.get(String(config['name'])) ?? ''),
      )
      .map(({ config }) => `change the policy ${config['name']}`),
  ];
  if (faults.length > 0) throw new Error(`The tenant was not written, because it would ${faults.join(', and ')}.`);
}
