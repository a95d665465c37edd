import { relative } from 'node:path';
import { createProject, type NewOptions } from '../../toolkit/project/new/new';
import { counted, paragraph } from '../../toolkit/text';
import { caller } from '../caller';
import { podLogsNote } from './pod-logs-note';

export async function newCommand(folder: string, options: Omit<NewOptions, 'folder'>): Promise<void> {
  const { root, answers, tarball, kept, hasPodLogs, examples } = await createProject(caller(), { ...options, folder });
  const place = relative('.', root);
  console.log(
    `Wrote a project to ${place || 'this folder'}: the environment ${answers.name}, the tenant ${answers.tenant}, a test and the pipelines.`,
  );
  console.log(`It depends on ${tarball}. Commit that file too.`);
  if (kept.length > 0) console.log(`\n${kept.join('\n')}`);
  if (hasPodLogs) console.log(['', ...paragraph('', podLogsNote(answers.name))].join('\n'));
  if (examples > 0)
    console.log(
      `\nenvironments/ has ${counted(examples, 'example value')}, each marked by a comment. Replace them before you deploy.`,
    );
  const commands = [...(place ? [`cd ${quoted(place)}`] : []), 'npm install', 'npm start', 'npm test'];
  console.log(`\nNow run:\n  ${commands.join('\n  ')}`);
}

function quoted(path: string): string {
  return /^[\w./][\w./-]*$/.test(path) ? path : `'./${path.replaceAll("'", "'\\''")}'`;
}
