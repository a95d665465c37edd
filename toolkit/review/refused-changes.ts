import { spawnSync } from 'node:child_process';
import { recordOf } from '../../checks/changes/record';
import { refusalLines } from '../../checks/changes/refusal';
import { refusalsSince } from '../../checks/changes/refusals';
import { stillUndeployable, wasUndeployable } from '../../checks/changes/undeployed';
import type { Project } from '../../config/project';
import { UserError } from '../../constructs/user-error';
import { committedRecord, type ProjectRecord, readRecord, recordFile } from '../../synth/record';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { Context } from '../context';
import type { Io } from '../io';
import { addressRecord, recordText } from '../project/generated/address-record';
import { staleFiles, writeFiles } from '../project/generated/stale-files';

/**
 * Compares stacks with the record of their project. Commands call it before they write stacks that are applied. It records a new
 * environment whose last example value is gone.
 *
 * @param stacks All stacks of one or more environments.
 * @throws UserError with the steps for each change that an apply would not complete.
 */
export function refuseChanges(
  { project, io }: Pick<Context, 'project' | 'io'>,
  stacks: readonly SynthesizedStack[],
): void {
  const { root, environments } = project;
  const record = readRecord(root);
  const refusals = refusalsSince(record, environments, stacks);
  if (refusals.length > 0) {
    throw new UserError([`Nothing was changed. Compared with ${recordFile}:`, ...refusalLines(refusals)].join('\n'));
  }
  const updated = recordDeployable(record, project, stacks, io);
  const known = new Set(holdersIn(updated));
  if (holdersIn(recordOf(environments, stacks)).every((one) => known.has(one))) return;
  io.info(
    `${recordFile} lacks resources that hold data, so their next change is not checked. Run npx strongroom check --write.`,
  );
}

/** Updates the environments that are recorded as undeployable, but can now be deployed. Otherwise, nothing would protect them afterwards. */
function recordDeployable(
  record: ProjectRecord,
  project: Project,
  stacks: readonly SynthesizedStack[],
  io: Io,
): ProjectRecord {
  const still = stillUndeployable(record, project);
  const ready = project.environments
    .filter((environment) => wasUndeployable(record.fields[environment.name] ?? {}, environment))
    .filter(({ name }) => !still.includes(name))
    .filter(({ name }) => stacks.some(({ environment }) => environment.name === name));
  if (ready.length === 0) return record;
  refuseCommittedMarks(
    project.root,
    ready.map(({ name }) => name),
  );
  const now = recordOf(ready, stacks);
  const updated = {
    ...record,
    fields: { ...record.fields, ...now.fields },
    environments: { ...record.environments, ...now.environments },
  };
  for (const { name } of ready.filter(({ disposable }) => disposable)) {
    delete updated.fields[name];
    delete updated.environments[name];
  }
  writeFiles(project.root, staleFiles(project.root, new Map([[recordFile, recordText(updated)]]), [addressRecord]));
  io.info(`Updated ${recordFile}, because ${ready.map(({ name }) => name).join(', ')} can now be deployed. Commit it.`);
  return updated;
}

/** A pipeline discards its checkout. It would find the mark again in each run, and never refuse a change. */
function refuseCommittedMarks(root: string, deployable: readonly string[]): void {
  const { fields } = committedRecord(root);
  const marked = deployable.filter((name) => fields[name]?.['undeployable']);
  if (marked.length === 0) return;
  // A working copy with changes is a person's, who commits the new record with them.
  if (spawnSync('git', ['diff', '--quiet', 'HEAD'], { cwd: root }).status === 1) return;
  throw new UserError(
    `${recordFile} marks ${marked.join(', ')} as not deployable, which is no longer true. Run npx strongroom check --write, and commit the file.`,
  );
}

function holdersIn({ environments }: ProjectRecord): readonly string[] {
  return Object.entries(environments).flatMap(([environment, parts]) =>
    Object.entries(parts).flatMap(([part, resources]) =>
      Object.entries(resources).flatMap(([address, { data }]) => (data ? `${environment}-${part} ${address}` : [])),
    ),
  );
}
