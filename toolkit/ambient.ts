// For operations that do not take a context yet.
import { caller } from '../cli/caller';
import type { Environment } from '../config/environment';
import { inProject, loadProject } from '../synth/load-project';
import { confirm } from './confirm';
import type { Context, Target } from './context';
import { logFolderOf } from './paths';

export function ambient(environment?: Pick<Environment, 'region'>): Context & Target {
  return {
    ...caller(),
    environment: environment as Environment,
    get project() {
      return loadProject();
    },
  };
}

export const logFolder = logFolderOf({ root: inProject() });

export function confirmByTyping(question: string, word: string, action: string): Promise<void> {
  return confirm(caller().io, { question, word, action });
}
