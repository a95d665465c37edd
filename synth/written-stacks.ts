import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Project } from '../config/project';
import { UserError } from '../constructs/user-error';
import { stateKey } from '../stacks/names';
import { loadProject } from './load-project';
import { SynthesizedStack } from './synthesized-stack';
import type { Block } from './terraform-json';

interface Manifest {
  readonly stacks: Readonly<Record<string, ManifestStack>>;
}

interface ManifestStack {
  readonly name: string;
  readonly dependencies: readonly string[];
  readonly workingDirectory: string;
  readonly synthesizedStackPath: string;
}

/**
 * Reads the stacks that a synthesis has written.
 *
 * @throws UserError if nothing was synthesized to this folder.
 */
export function stacksIn(outdir: string, { environments }: Project = loadProject()): readonly SynthesizedStack[] {
  const file = join(outdir, 'manifest.json');
  if (!existsSync(file)) throw new UserError(`There is no ${file}. Synthesize the stacks first: npm start`);
  const { stacks }: Manifest = JSON.parse(readFileSync(file, 'utf8'));
  const written = Object.values(stacks).map((stack) => {
    const json: Block = JSON.parse(readFileSync(join(outdir, stack.synthesizedStackPath), 'utf8'));
    return { ...stack, json, keyed: environmentInKey(stack.name, json) };
  });
  const names = [...written.flatMap(({ keyed }) => keyed ?? []), ...environments.map(({ name }) => name)];
  return written.map(({ name, dependencies, workingDirectory, json, keyed }) => {
    // A stack of the project can have a backend of its own. Its name still begins with that of its environment.
    const own = keyed ?? names.find((one) => name.startsWith(`${one}-`)) ?? name.split('-')[0]!;
    const former = { name: own, account: '', disposable: false, production: false };
    const environment = environments.find((one) => one.name === own) ?? former;
    return new SynthesizedStack({ name, environment, dependencies, directory: join(outdir, workingDirectory) }, json);
  });
}

/** The name of a stack does not show where the name of its environment ends. The key of its state does. */
function environmentInKey(stack: string, json: Block): string | undefined {
  const { terraform } = json as { readonly terraform?: { readonly backend?: { readonly s3?: Block } } };
  const key = String(terraform?.backend?.s3?.['key']);
  const name = key.split('/').at(-3) ?? '';
  return key.endsWith(stateKey({ name }, stack)) ? name : undefined;
}
