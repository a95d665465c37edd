import { refusalsSince } from '../../../checks/changes/refusals';
import { stillUndeployable } from '../../../checks/changes/undeployed';
import { checkStacks } from '../../../checks/guardrails/check';
import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { readRecord } from '../../../synth/record';
import { synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { addressRecord } from './address-record';
import { alertPages } from './alert-pages';
import type { FileKind } from './file-kind';
import { accessPages, checkovWaivers, manifests } from './from-stacks';
import { pipelines, terraformConfiguration } from './pipelines';
import { type StaleFile, staleFiles, writeFiles } from './stale-files';

/** Texts by their paths, relative to the root of the project. */
export type GeneratedFiles = ReadonlyMap<string, string>;

const kinds = [manifests, checkovWaivers, accessPages, addressRecord, pipelines, terraformConfiguration, alertPages];

/**
 * Returns all files that commands write and a project commits. It writes nothing.
 *
 * @param stacks Of all environments.
 * @param undeployable Names of the environments that cannot have been deployed. @default - none
 */
export function generatedFiles(
  project: Project,
  stacks: readonly SynthesizedStack[],
  undeployable?: readonly string[],
): GeneratedFiles {
  return filesOf(kinds, project, stacks, undeployable);
}

/** Returns the generated files below `root` that are missing, different, or no longer needed. */
export function staleGeneratedFiles(root: string, files: GeneratedFiles): readonly StaleFile[] {
  return staleFiles(root, files, kinds);
}

/**
 * Brings the generated files below `root` up to date, and returns the paths that it has written or deleted. It replaces the record of
 * addresses without comparing it. For an existing project, use {@link refreshGeneratedFiles}.
 *
 * @throws UserError if a file of the user is in the way. Nothing is written then.
 */
export function writeGeneratedFiles(root: string, files: GeneratedFiles): readonly string[] {
  const stale = staleGeneratedFiles(root, files);
  writeFiles(root, stale);
  return stale.map(({ path }) => path);
}

/**
 * Synthesizes a project, brings its generated files up to date, and returns the paths that it has written or deleted.
 *
 * @param added Name of an environment that the command has created. @default - none
 * @throws UserError if a guardrail has a finding, a change is refused, or a file of the user is in the way. Nothing is
 *   written then.
 */
export function refreshGeneratedFiles(project: Project, added?: string): readonly string[] {
  const { stacks } = synthesize({ project });
  const record = readRecord(project.root);
  const refusals = refusalsSince(record, project.environments, stacks);
  const reason =
    (checkStacks(stacks, project).findings.length > 0 && 'a guardrail has a finding') ||
    (refusals.length > 0 && 'a change is refused');
  if (reason)
    throw new UserError(`The generated files were not updated, because ${reason}. Run npx strongroom check --write.`);
  return writeGeneratedFiles(project.root, generatedFiles(project, stacks, stillUndeployable(record, project, added)));
}

/**
 * Writes the files that belong to every synthesis: `manifests/` and `.checkov.yaml`.
 *
 * @throws UserError if a file of the user is in the way. Nothing is written then.
 */
export function writeSynthesizedFiles(project: Project, stacks: readonly SynthesizedStack[]): void {
  const some = [manifests, checkovWaivers];
  writeFiles(project.root, staleFiles(project.root, filesOf(some, project, stacks), some));
}

function filesOf(some: readonly FileKind[], ...sources: Parameters<FileKind['files']>): GeneratedFiles {
  return new Map(some.flatMap((kind) => kind.files(...sources)));
}
