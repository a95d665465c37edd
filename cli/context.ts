import { loadProject } from '../synth/load-project';
import type { Context, EnvironmentContext } from '../toolkit/context';
import { openEnvironment } from '../toolkit/open-environment';
import { caller } from './caller';

/** The caller, with the project of the current folder. @throws UserError if there is no project, or if it has a mistake. */
export function projectContext(): Context {
  // First, because the code of a project can set variables, for example from a .env file.
  const project = loadProject();
  return { ...caller(), project };
}

/** As {@link projectContext}, with one environment of the project. */
export function environmentContext(name: string): EnvironmentContext {
  return openEnvironment(projectContext(), name);
}
