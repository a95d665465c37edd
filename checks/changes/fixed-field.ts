import type { Environment } from '../../config/environment';
import type { Facts } from '../../synth/record';
import { relocationSteps } from './steps';

/** A field of an environment that an apply cannot change, or not in every direction. The record keeps its value. */
export interface FixedField {
  /** As in the file of an environment: `vault.dataGiB`. */
  readonly name: string;
  /** The stack that cannot change it. Without that stack, every change is allowed. @default - the row always applies */
  readonly stack?: string;
  value(environment: Environment): Facts[string] | undefined;
  /** Whether an apply completes this change. Null stands for a field that is not set. @default - it completes none */
  allows?(before: Facts[string], now: Facts[string], environment: Environment): boolean;
  /** What an apply would do, as a sentence. */
  readonly why: string;
  /** Sentences in the imperative that make the change in another way. */
  steps(environment: Environment, before: Facts[string]): readonly string[];
  /** Places of the resources whose refusals follow from this one, and are left out. @default - none */
  readonly covers?: RegExp;
  /** Whether the change is one of every resource. Its refusal is then the only one of the environment. @default false */
  readonly affectsAll?: boolean;
}

/** Whether a change switches a part on or off. */
export function isSetOrRemoved(before: Facts[string], now: Facts[string]): boolean {
  return before === null || now === null;
}

/** Steps of a field that only another environment can change. */
export const relocate: FixedField['steps'] = ({ name }) => relocationSteps(name);

/** For a field on which every resource depends. */
export const anotherEnvironment = { steps: relocate, affectsAll: true };
