import { loadProject } from '../synth/load-project';
import type { Context, EnvironmentContext } from '../toolkit/context';
import { openEnvironment } from '../toolkit/open-environment';
import { caller } from './caller';

/** Loads the project of the current folder, and returns the context for its operations. @throws UserError if there is no project, or if it has a mistake. */
export function projectContext(): Context {
  // First, because the code of a project can set variables, for example from a .env file.
  const project = loadProject();
  return { ...caller(), project };
}

/** Loads the project of the current folder, and synthesizes one of its environments. */
export function environmentContext(name: string): EnvironmentContext {
  return openEnvironment(projectContext(), name);
}
