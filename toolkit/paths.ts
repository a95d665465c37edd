import { join, relative } from 'node:path';
import type { Project } from '../config/project';
import { setting } from './machine';

/** Returns the path of a file of a project. It is relative to the current folder, so that messages can show it. */
export function pathIn({ root }: Pick<Project, 'root'>, ...path: readonly string[]): string {
  return relative('.', join(root, ...path)) || '.';
}

/** Gets `<stack>.log` for each stack. A region names its own, because root's files in the checkout would block the user's commands. */
export function logFolderOf(project: Pick<Project, 'root'>): string {
  return setting('STRONGROOM_LOGS') ?? pathIn(project, '.strongroom/logs');
}
