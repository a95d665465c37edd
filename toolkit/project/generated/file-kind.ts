import type { Project } from '../../../config/project';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';

/** The sentence by which a file is known to be generated, unless its kind has an older one. */
export const mark = 'Written by `npx strongroom check --write`.';

/** One kind of generated files. Paths are relative to the root of the project, with `/` between folders. */
export interface FileKind {
  /** Files and folders in which files of this kind can be. Files of the user can be there too. */
  readonly places: readonly string[];
  /**
   * @param stacks Of all environments.
   * @param undeployable Names of the environments that cannot have been deployed. @default - none
   */
  files(
    project: Project,
    stacks: readonly SynthesizedStack[],
    undeployable?: readonly string[],
  ): readonly (readonly [path: string, text: string])[];
  /** Whether Strongroom has written a text. Only such files are replaced or deleted. */
  isMarked(text: string): boolean;
  /** Whether a file without the mark is an unchanged one of an earlier version. It can be replaced. @default - none is */
  isReleased?(path: string, text: string): boolean;
  /** What to do if a file of the user is in the way. @default 'Rename or delete it.' */
  readonly wayOut?: string;
}
