import type { AccessReport } from '../../checks/access/report';
import {
  access,
  accessPage,
  accessToPath,
  compareAccessDocs,
  type PathAccess,
} from '../../toolkit/review/access/access';
import { counted } from '../../toolkit/text';
import { projectContext } from '../context';
import { colour } from '../terminal/colour';
import { type AccessOptions, checkAccessOptions } from './access-options';
import { overview, printPageFile, type Readers, readerLines, readersOf } from './access-output';

/** Runs `access`. With `--check`, it exits with 1 if docs/access is out of date. */
export async function accessCommand(options: AccessOptions): Promise<void> {
  checkAccessOptions(options);
  const { env: environment, json, write, check, path, html, base } = options;
  const context = projectContext();
  if (write || check) return printChanges((await compareAccessDocs(context, { write })).changes, options);
  if (html) return printPageFile((await accessPage(context, { environment, base })).file);
  if (path !== undefined) return printReaders(await accessToPath(context, { environment, path }), json);
  const { reports } = await access(context, { environment });
  console.log(json ? JSON.stringify(reports, null, 2) : reports.map(summary).join('\n\n'));
}

function printChanges(changes: readonly string[], { write, json }: AccessOptions): void {
  if (!write && changes.length > 0) process.exitCode = 1;
  if (json) console.log(JSON.stringify(changes, null, 2));
  else if (changes.length === 0) console.log(colour.green('Nothing changed.'));
  else console.log(`${changes.join('\n')}\n${counted(changes.length, 'change')}. ${write ? committed : accept}`);
}

function summary(report: AccessReport): string {
  return [
    overview(report),
    '',
    `All paths: npx strongroom access --write, then see docs/access/${report.environment}.md`,
    'Who can read a secret: npx strongroom access --path <path>',
  ].join('\n');
}

function printReaders({ path, reports }: PathAccess, json?: boolean): void {
  const found = reports.map((report) => ({ environment: report.environment, ...readersOf(path, report) }));
  if (json) {
    console.log(JSON.stringify(found, null, 2));
    return;
  }
  const once = new Map<string, Readers & { readonly names: string[] }>();
  for (const { environment, ...readers } of found) {
    const key = JSON.stringify(readers);
    once.set(key, { ...readers, names: [...(once.get(key)?.names ?? []), environment] });
  }
  for (const { names, readers, others } of once.values()) {
    console.log(colour.bold(`${path} in ${names.join(', ')}`));
    console.log(readers.length > 0 ? 'Can read it:' : 'Nobody can read it.');
    for (const line of readerLines({ readers, others })) console.log(line);
  }
}

const committed = 'Commit docs/access.';
const accept = 'To accept them, run npx strongroom access --write, and commit docs/access.';
