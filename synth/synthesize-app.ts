import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AnnotationMetadataEntryType, App, TerraformElement, TerraformStack } from 'cdktf';
import { Construct, type IConstruct } from 'constructs';
import type { Environment } from '../config/environment';
import { requireOneCopy } from '../constructs/one-copy';
import { UserError } from '../constructs/user-error';
import { defaultOutdir, readFiles, writeOutput } from './outdir';
import { inProgramOrder } from './program-order';
import { SynthesizedStack } from './synthesized-stack';

export interface Synthesis {
  /** All environments, including those that were not synthesized. */
  readonly environments: readonly Environment[];
  readonly stacks: readonly SynthesizedStack[];
  /** Warnings that constructs and aspects have added with `Annotations`. They stop nothing. */
  readonly warnings: readonly { readonly stack: string; readonly path: string; readonly message: string }[];
  /** Folder that {@link write} writes to. */
  readonly outdir: string;
  /** Replaces the files of the last synthesis. Everything else in the folder stays: saved plans, `.terraform`. */
  write(): void;
}

/**
 * Synthesizes the stacks that `add` adds. The name of each begins with the name of its environment. CDKTF writes to a temporary folder,
 * so that `outdir` stays as it is until the stacks have passed their checks.
 *
 * @throws UserError with a line for each validation that fails, and for each error that was added with `Annotations`.
 */
export function synthesizeApp(
  environments: readonly Environment[],
  add: (app: App) => void,
  outdir: string = defaultOutdir(),
): Synthesis {
  const temporary = mkdtempSync(join(tmpdir(), 'strongroom-'));
  try {
    const app = appIn(temporary);
    requireOneCopy(app);
    withoutSourceMaps(() => {
      add(app);
      refuseOtherCopies(app);
      synth(app);
    });
    const files = readFiles(temporary);
    const stacks = app.node
      .findAll()
      .filter(TerraformStack.isStack)
      .map((stack) => {
        const { name, dependencies, workingDirectory, synthesizedStackPath } = app.manifest.forStack(stack);
        const environment = environments.find((candidate) => name.startsWith(`${candidate.name}-`));
        if (!environment) {
          throw new UserError(`${name}: the name of a stack begins with its environment's name and a hyphen.`);
        }
        const json = inProgramOrder(JSON.parse(String(files.get(join(synthesizedStackPath)))), stack);
        return new SynthesizedStack(
          { name, environment, dependencies, directory: join(outdir, workingDirectory) },
          json,
        );
      });
    const warnings = annotations(app, AnnotationMetadataEntryType.WARN).map(({ construct, message }) => ({
      stack: construct.node.scopes[1]?.node.id ?? '',
      path: construct.node.path,
      message,
    }));
    const complete = environments.every(({ name }) => stacks.some(({ environment }) => environment.name === name));
    return { environments, stacks, warnings, outdir, write: () => writeOutput(outdir, files, complete) };
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}

function appIn(outdir: string): App {
  // `cdktf synth --hcl` sets it, and no prop overrides it. Guardrails read JSON.
  delete process.env['SYNTH_HCL_OUTPUT'];
  return new App({ outdir });
}

/**
 * CDKTF formats a stack trace for each of its tokens. With source maps, that takes a quarter of a synthesis. An error still gets the
 * lines of the source, because Node.js formats its trace when it is first read.
 */
function withoutSourceMaps(work: () => void): void {
  const before = process.sourceMapsEnabled;
  process.setSourceMapsEnabled(false);
  try {
    work();
  } finally {
    process.setSourceMapsEnabled(before);
  }
}

function synth(app: App): void {
  let failure: unknown;
  try {
    app.synth();
  } catch (error) {
    failure = error;
  }
  // CDKTF stops at the first stack with a mistake. Under `cdktf deploy`, it does not stop for annotations at all.
  const invalid = failure
    ? app.node.findAll().flatMap(({ node }) => node.validate().map((one) => `${node.path}: ${one}`))
    : [];
  const errors = annotations(app, AnnotationMetadataEntryType.ERROR);
  const mistakes = [...invalid, ...errors.map(({ construct, message }) => `${construct.node.path}: ${message}`)];
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
  if (failure) throw failure;
}

function annotations(
  app: App,
  level: AnnotationMetadataEntryType,
): readonly { construct: IConstruct; message: string }[] {
  return app.node
    .findAll()
    .flatMap((construct) =>
      construct.node.metadata
        .filter(({ type }) => type === level)
        .map(({ data }) => ({ construct, message: String(data) })),
    );
}

/** Aspects find resources with `instanceof`, so they would silently miss those of another copy. */
function refuseOtherCopies(app: App): void {
  for (const one of app.node.findAll()) {
    const { path } = one.node;
    const isElement = TerraformElement.isTerraformElement(one) || TerraformStack.isStack(one);
    const isOurElement = (one as object) instanceof TerraformElement || (one as object) instanceof TerraformStack;
    const name = isElement && !isOurElement ? 'cdktf' : !((one as object) instanceof Construct) && 'constructs';
    if (name) {
      throw new UserError(
        `${path} comes from a second copy of ${name}. Find it with \`npm ls ${name}\`, and remove it with \`npm dedupe\`.`,
      );
    }
  }
}
