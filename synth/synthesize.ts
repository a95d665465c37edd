import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, Aspects, type IAspect, Manifest, TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';
import { loadEnvironments } from '../environments';
import type { Environment } from '../environments/environment';
import { addStacks } from '../stacks/environment-stacks';
import { resolveStacks } from './resolve-stacks';
import { suggestion } from './suggestion';
import { SynthesizedStack } from './synthesized-stack';
import { type Block, isBlock } from './terraform-json';

export interface Synthesis {
  /** All environments, including those that were not synthesized. */
  readonly environments: readonly Environment[];
  readonly stacks: readonly SynthesizedStack[];
  /** Folder that {@link write} writes to. */
  readonly outdir: string;
  /** Replaces the files of the last synthesis. Everything else in the folder stays: saved plans, `.terraform`. */
  write(): void;
}

export interface SynthesisOptions {
  /** @default - the variable CDKTF_OUTDIR, else `cdktf.out` */
  readonly outdir?: string;
  /** Name of the only environment to synthesize. @default - all environments */
  readonly environment?: string;
  /** @default - those of environments/index.ts */
  readonly environments?: readonly Environment[];
}

/**
 * Synthesizes stacks in memory. {@link Synthesis.write} writes them.
 *
 * @throws Error if an environment or a construct has a mistake.
 */
export function synthesize({
  outdir,
  environment,
  environments = loadEnvironments(),
}: SynthesisOptions = {}): Synthesis {
  const wanted = environment === undefined ? environments : [environmentNamed(environments, environment)];
  const add = (app: App) => {
    for (const one of wanted) addStacks(app, one);
  };
  return synthesizeApp(environments, add, outdir);
}

/** Synthesizes one environment. */
export function synthesizeOne(
  name: string,
): Pick<Synthesis, 'stacks' | 'write'> & { readonly environment: Environment } {
  const { environments, ...synthesis } = synthesize({ environment: name });
  return { ...synthesis, environment: environmentNamed(environments, name) };
}

/** Returns an environment by its name. @throws Error that lists the environments, if there is none. */
export function environmentNamed(environments: readonly Environment[], name: string): Environment {
  const found = environments.find((environment) => environment.name === name);
  if (found) return found;
  const names = environments.map((environment) => environment.name);
  throw new Error(`There is no environment '${name}'. ${suggestion(name, names)}`);
}

/** Synthesizes the stacks that `add` adds. The name of each begins with the name of its environment. */
export function synthesizeApp(
  environments: readonly Environment[],
  add: (app: App) => void,
  outdir = process.env['CDKTF_OUTDIR'] || 'cdktf.out',
): Synthesis {
  // The constructor of an app creates its folder. This function must not write to `outdir`.
  const unused = mkdtempSync(join(tmpdir(), 'strongroom-'));
  const app = new App({ outdir: unused });
  rmSync(unused, { recursive: true });
  add(app);
  const made = app.node.children.filter(TerraformStack.isStack);
  for (const stack of made) applyAspects(stack);
  refuseMistakes(made);
  const files = resolveStacks(made);
  const stacks = made.map((stack, index) => {
    const { name, dependencies } = app.manifest.forStack(stack);
    const environment = environments.find((candidate) => name.startsWith(`${candidate.name}-`));
    if (!environment) throw new Error(`${name}: the name of a stack begins with its environment's name and a hyphen.`);
    const directory = join(outdir, 'stacks', name);
    return new SynthesizedStack({ name, environment, dependencies, directory }, files[index]!);
  });

  const write = () => {
    makeFolder(outdir);
    const manifest = new Manifest(app.manifest.version, outdir, false);
    for (const [index, stack] of made.entries()) writeStack(stack, files[index]!, manifest);
    const complete = environments.every(({ name }) => stacks.some(({ environment }) => environment.name === name));
    if (!complete) return;
    manifest.writeToFile();
    for (const name of readdirSync(join(outdir, 'stacks'))) {
      if (!manifest.stacks[name]) removeStack(join(outdir, 'stacks', name));
    }
  };
  return { environments, stacks, outdir, write };
}

/** @throws Error that says what to do if nothing can be written there. */
function makeFolder(folder: string): void {
  try {
    mkdirSync(join(folder, 'stacks'), { recursive: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(`Cannot write to '${folder}' (${code}). Set CDKTF_OUTDIR to a folder of yours, or unset it.`);
  }
}

function applyAspects(construct: IConstruct, inherited: readonly IAspect[] = []): void {
  const aspects = [...inherited, ...Aspects.of(construct).all];
  for (const aspect of aspects) aspect.visit(construct);
  for (const child of construct.node.children) applyAspects(child, aspects);
}

/** @throws Error with a line for each validation that fails. */
function refuseMistakes(stacks: readonly TerraformStack[]): void {
  const mistakes = stacks
    .flatMap((stack) => stack.node.findAll())
    .flatMap(({ node }) => node.validate().map((mistake) => `${node.path}: ${mistake}`));
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
}

/** Writes `cdk.tf.json`, and the files that it refers to. */
function writeStack(stack: TerraformStack, file: Block, manifest: Manifest): void {
  const { synthesizedStackPath, workingDirectory } = manifest.forStack(stack);
  const folder = join(manifest.outdir, workingDirectory);
  rmSync(join(folder, 'assets'), { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(manifest.outdir, synthesizedStackPath), JSON.stringify(sorted(file), null, 2));
  for (const construct of stack.node.findAll()) {
    const { onSynthesize } = Reflect.get(construct, Symbol.for('cdktf/customSynthesis')) ?? {};
    onSynthesize?.({ manifest, outdir: manifest.outdir, skipValidation: false });
  }
}

/** Sorts keys, so that a diff of two files shows real changes only. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isBlock(value)) return value;
  // Without a prototype, V8 does not create a class for each order of keys.
  const result: Record<string, unknown> = Object.create(null);
  for (const key of Object.keys(value).sort()) result[key] = sorted(value[key]);
  return result;
}

/** Removes the files of a stack that no longer exists. Otherwise, scanners would check them too. */
function removeStack(folder: string): void {
  for (const file of ['cdk.tf.json', 'assets']) rmSync(join(folder, file), { recursive: true, force: true });
  if (existsSync(folder) && readdirSync(folder).length === 0) rmdirSync(folder);
}
