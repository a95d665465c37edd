import { Reaches } from '../../../checks/access/page/reaches';
import { pathsIn } from '../../../checks/access/readers';
import { type AccessReport, accessReport } from '../../../checks/access/report';
import { overview, type Readers, readerLines, readersOf, writePage } from '../../../cli/review/access-output';
import { colour } from '../../../cli/terminal/colour';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import { stacksAt } from '../../../synth/base-branch';
import { loadProject } from '../../../synth/load-project';
import { synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { ambient } from '../../ambient';
import { accessChanges, accessPages } from '../../project/generated/from-stacks';
import { staleFiles, writeFiles } from '../../project/generated/stale-files';
import { counted } from '../../text';
import { type AccessOptions, checkAccessOptions } from './access-options';

export function access(options: AccessOptions): void {
  checkAccessOptions(options);
  const { env, json, write, check, path, html, base } = options;
  const { environments, stacks } = synthesize(env !== undefined ? { environment: env } : {});
  if (write || check) {
    comparePages(stacks, { write, json });
    return;
  }
  const reports = environments
    .filter(({ name }) => env === undefined || name === env)
    .map((one) =>
      accessReport(
        one.name,
        stacks.filter(({ environment }) => environment === one),
      ),
    );
  if (html) {
    writeHtml(reports, base);
    return;
  }
  if (path !== undefined) {
    showReaders(path, reports, json);
    return;
  }
  console.log(json ? JSON.stringify(reports, null, 2) : reports.map(summary).join('\n\n'));
}

function comparePages(
  stacks: readonly SynthesizedStack[],
  { write, json }: Record<'write' | 'json', boolean | undefined>,
): void {
  const project = loadProject();
  const stale = staleFiles(project.root, new Map(accessPages.files(project, stacks)), [accessPages]);
  const changes = accessChanges(stale);
  if (write) writeFiles(project.root, stale);
  else if (changes.length > 0) process.exitCode = 1;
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

function writeHtml(reports: readonly AccessReport[], base?: string): void {
  const old = base === undefined ? [] : stacksAt(ambient().project, base, ambient().io.info);
  const compared = reports.map((now) => {
    const stacks = old.filter(({ environment }) => environment.name === now.environment);
    return { now, ...(stacks.length > 0 && { before: accessReport(now.environment, stacks) }) };
  });
  writePage({ reports: compared, ...(base !== undefined && { base }) });
}

/** @param given An API path, or the name of a secret as the HTML page shows it, such as `kgc/api-credentials`. */
function showReaders(given: string, reports: readonly AccessReport[], json?: boolean): void {
  const paths = [...new Set(reports.flatMap(pathsIn))];
  const named = reports.map((report) => Reaches.in(report).paths.get(given));
  const path = [given, ...named].find((one) => one !== undefined && paths.includes(one));
  if (path === undefined) {
    const others = 'docs/access lists all paths.';
    throw new UserError(`--path: there is no '${given}'. ${suggestion(given, paths, others)}`);
  }
  const having = reports.filter((report) => pathsIn(report).includes(path));
  const found = having.map((report) => ({ environment: report.environment, ...readersOf(path, report) }));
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
