import { synthesizeOne } from '../synth/synthesize';
import type { Context, EnvironmentContext } from './context';

/** Synthesizes an environment in memory. @throws UserError if the project has no such environment, or has a mistake. */
export function openEnvironment(context: Context, name: string): EnvironmentContext {
  const { environment, stacks, write } = synthesizeOne(name, context.project);
  return { ...context, environment, stacks, writeStacks: write };
}
