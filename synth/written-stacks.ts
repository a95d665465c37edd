import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../constructs/user-error';
import { loadProject } from './load-project';
import { SynthesizedStack } from './synthesized-stack';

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
export function stacksIn(outdir: string): readonly SynthesizedStack[] {
  const file = join(outdir, 'manifest.json');
  if (!existsSync(file)) throw new UserError(`There is no ${file}. Synthesize the stacks first: npm start`);
  const { stacks }: Manifest = JSON.parse(readFileSync(file, 'utf8'));
  const environments = loadProject().environments;
  return Object.values(stacks).map(({ name, dependencies, workingDirectory, synthesizedStackPath }) => {
    // Names of environments have no hyphen.
    const [prefix = ''] = name.split('-');
    const former = { name: prefix, account: '', disposable: false, production: false };
    const environment = environments.find((one) => one.name === prefix) ?? former;
    const json = JSON.parse(readFileSync(join(outdir, synthesizedStackPath), 'utf8'));
    return new SynthesizedStack({ name, environment, dependencies, directory: join(outdir, workingDirectory) }, json);
  });
}
