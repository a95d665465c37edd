import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { htmlPage } from '../../../checks/access/html';
import type { PageData } from '../../../checks/access/page/facts';
import type { Project } from '../../../config/project';
import { pathIn } from '../../paths';

/** Writes the HTML page of access reports, and returns its path. */
export function writeAccessPage(project: Pick<Project, 'root'>, data: PageData): string {
  const file = pathIn(project, '.strongroom/access.html');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, htmlPage(data));
  return file;
}
