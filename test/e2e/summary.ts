import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { table } from '../../toolkit/text';
import type { VaultRun } from './vault-run';

/** Prints what ran, and what was applied for real. @param versions Names of programs with their versions. */
export function printSummary(run: VaultRun, applied: readonly SynthesizedStack[], versions: readonly string[]): void {
  const rows = run.stacks.map((stack) => {
    const { types, resources } = count([stack]);
    const of = (number: number) => `${applied.includes(stack) ? number : 0}/${number}`;
    return [stack.name, of(types), of(resources)];
  });
  const [all, done] = [count(run.stacks), count(applied)];
  const total = [
    `all: ${Math.round((100 * done.types) / all.types)} % of the types`,
    `${done.types}/${all.types}`,
    `${done.resources}/${all.resources}`,
  ];
  const figures = [...run.figures].map(([what, number]) => `${number.toLocaleString('en')} ${what}`);
  const lines = ['', 'Ran', ...versions.map((version) => `  ${version}`), '', 'Applied for real'];
  console.log([...lines, table(['stack', 'types', 'resources'], [...rows, total])].join('\n'));
  if (figures.length > 0) console.log(['', 'Asked of real servers', ...figures.map((line) => `  ${line}`)].join('\n'));
}

function count(stacks: readonly SynthesizedStack[]): { readonly types: number; readonly resources: number } {
  const resources = stacks.flatMap((stack) => stack.allResources());
  return { types: new Set(resources.map(({ type }) => type)).size, resources: resources.length };
}
