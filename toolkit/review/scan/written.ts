import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Context } from '../../context';

/** What is scanned. */
export interface Written {
  readonly context: Context;
  /** Folder that `npm start` has written, and the stacks in it. */
  readonly outdir: string;
  readonly stacks: readonly SynthesizedStack[];
  /** Folder of the repository. */
  readonly repository: string;
  /** Branch or commit whose images are not scanned again. @default - all images are scanned */
  readonly since?: string | undefined;
}
