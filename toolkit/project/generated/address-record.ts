import { recordOf } from '../../../checks/changes/record';
import { isRecord, type ProjectRecord, recordFile, removedMountsOf } from '../../../synth/record';
import { type FileKind, mark } from './file-kind';

/** What the synthesis compares the next change with. */
export const addressRecord: FileKind = {
  places: [recordFile],
  files: (project, stacks, undeployable) => [
    [
      recordFile,
      recordText({ ...recordOf(project.environments, stacks, undeployable), removedMounts: removedMountsOf(project) }),
    ],
  ],
  isMarked: isRecord,
};

export function recordText({ fields, environments, removedMounts = {} }: ProjectRecord): string {
  const note = `${mark} The synthesis compares the program with it, and refuses changes that an apply cannot complete.`;
  const members = [
    `"//": ${JSON.stringify(note)}`,
    '"version": 2',
    `"fields": ${linesOf(fields, 2, '  ')}`,
    `"environments": ${linesOf(environments, 3, '  ')}`,
    ...(Object.keys(removedMounts).length > 0 ? [`"removedMounts": ${linesOf(removedMounts, 2, '  ')}`] : []),
  ];
  return `{\n  ${members.join(',\n  ')}\n}\n`;
}

/** Writes JSON with one line for each value at a depth, so that Git merges changes of different resources. */
function linesOf(value: unknown, depth: number, indent: string): string {
  if (depth === 0 || Object.keys(value as object).length === 0) return JSON.stringify(value);
  const members = Object.entries(value as object).map(
    ([key, inner]) => `${indent}  ${JSON.stringify(key)}: ${linesOf(inner, depth - 1, `${indent}  `)}`,
  );
  return `{\n${members.join(',\n')}\n${indent}}`;
}
