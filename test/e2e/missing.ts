import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { Block } from '../../synth/terraform-json';
import { Terraform } from '../../toolkit/clients/terraform';

const installed = new Map<string, Promise<boolean>>();

/**
 * Names the first provider or chart of a stack that this machine cannot download. Returns undefined if it can download all.
 *
 * @param folder Folder for trials.
 */
export async function missingFor(stack: SynthesizedStack, folder: string): Promise<string | undefined> {
  for (const { type, config } of stack.requiredProviders) {
    const name = `${type}-${config['version']}`;
    const trial = installed.get(name) ?? installs(join(folder, name), { [type]: config });
    installed.set(name, trial);
    if (!(await trial)) return `provider ${type} ${config['version']} is in no mirror, and no registry has it`;
  }
  for (const { config } of stack.resources('helm_release')) {
    if (!(await hasChart(stack, config))) return `chart ${config['chart']} ${config['version']} cannot be downloaded`;
  }
  return undefined;
}

function installs(directory: string, required_providers: object): Promise<boolean> {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'main.tf.json'), JSON.stringify({ terraform: { required_providers } }));
  return new Terraform({}, directory).init({ name: basename(directory), directory }).then(
    () => true,
    () => false,
  );
}

async function hasChart({ directory }: SynthesizedStack, { chart, repository }: Block): Promise<boolean> {
  if (repository === undefined) return existsSync(resolve(directory, String(chart)));
  const url = String(repository).replace(/^oci:\/\/([^/]+).*/, 'https://$1/v2/');
  return fetch(url, { signal: AbortSignal.timeout(5000) }).then(
    () => true,
    () => false,
  );
}
