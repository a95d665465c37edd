import type { App } from 'cdktf';
import type { Environment } from '../config/environment';
import type { Project } from '../config/project';
import { suggestion } from '../constructs/suggestion';
import { useRecord } from '../constructs/terraform/stable-addresses';
import { UserError } from '../constructs/user-error';
import { addStacks } from '../stacks/environment-stacks';
import { inFolder, loadProject } from './load-project';
import { defaultOutdir } from './outdir';
import { firstAddresses, removedMountsOf } from './record';
import { type Synthesis, synthesizeApp } from './synthesize-app';

export interface SynthesisOptions {
  /** @default - the project of the current folder */
  readonly project?: Project;
  /** @default - the variable CDKTF_OUTDIR, else `cdktf.out` */
  readonly outdir?: string;
  /** Name of the only environment to synthesize. @default - all environments */
  readonly environment?: string;
  /** @default - those of the project */
  readonly environments?: readonly Environment[];
  /** Gets the complete tree of constructs. @default - nothing does */
  readonly inspect?: (app: App) => void;
}

/**
 * Synthesizes stacks in memory. {@link Synthesis.write} writes them.
 *
 * @throws UserError if an environment or a construct has a mistake.
 */
export function synthesize({
  project = loadProject(),
  outdir = defaultOutdir(project.root),
  environment,
  environments = project.environments,
  inspect,
}: SynthesisOptions = {}): Synthesis {
  const wanted = environment === undefined ? environments : [environmentNamed(environments, environment)];
  const add = (app: App) =>
    inFolder(project.root, () => {
      useRecord(app, firstAddresses(project.root));
      const removedMounts = removedMountsOf(project);
      for (const one of wanted) addStacks(app, one, { ...project, removedMounts });
      inspect?.(app);
    });
  return synthesizeApp(environments, add, outdir);
}

/** Synthesizes one environment. */
export function synthesizeOne(
  name: string,
  project: Project = loadProject(),
): Pick<Synthesis, 'stacks' | 'write'> & { readonly environment: Environment } {
  const { environments, ...synthesis } = synthesize({ project, environment: name });
  return { ...synthesis, environment: environmentNamed(environments, name) };
}

/** Returns an environment by its name. @throws UserError that lists the environments, if there is none. */
export function environmentNamed(environments: readonly Environment[], name: string): Environment {
  const found = environments.find((environment) => environment.name === name);
  if (found) return found;
  const names = environments.map((environment) => environment.name);
  throw new UserError(`There is no environment '${name}'. ${suggestion(name, names)}`);
}
