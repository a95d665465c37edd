import type { Environment } from '../config/environment';
import type { Project } from '../config/project';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import type { Identity } from './identity';
import type { Io } from './io';

/** The first argument of an operation that needs no project. */
export interface Caller {
  readonly identity: Identity;
  readonly io: Io;
}

/** The first argument of an operation. To run another operation with other logins, pass `{ ...context, identity }`. */
export interface Context extends Caller {
  readonly project: Project;
}

/** An environment, and the identity that sends requests to it. */
export interface Target {
  readonly environment: Environment;
  readonly identity: Identity;
}

/** The first argument of an operation on one environment. Several operations can share its synthesis. */
export interface EnvironmentContext extends Context, Target {
  /** All stacks of the environment. */
  readonly stacks: readonly SynthesizedStack[];
  /** Writes the files of the stacks, for Terraform. */
  writeStacks(): void;
}
