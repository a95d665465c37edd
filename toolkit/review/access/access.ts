import { Reaches } from '../../../checks/access/page/reaches';
import { pathsIn } from '../../../checks/access/readers';
import { type AccessReport, accessReport } from '../../../checks/access/report';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import { stacksAt } from '../../../synth/base-branch';
import { synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Context } from '../../context';
import { accessChanges, accessPages } from '../../project/generated/from-stacks';
import { staleFiles, writeFiles } from '../../project/generated/stale-files';
import { writeAccessPage } from './page';

interface ReportOptions {
  /** @default - all environments */
  readonly environment?: string | undefined;
}

interface Access {
  /** One report for each environment. */
  readonly reports: readonly AccessReport[];
}

/** Reports who can do what, according to the program. */
export async function access({ project }: Context, { environment }: ReportOptions = {}): Promise<Access> {
  const { environments, stacks } = synthesize({ project, ...(environment !== undefined && { environment }) });
  const names = environment === undefined ? environments.map(({ name }) => name) : [environment];
  return { reports: names.map((name) => accessReport(name, stacksIn(name, stacks))) };
}

interface PathOptions extends ReportOptions {
  /** An API path, or the name of a secret as the HTML page shows it, such as `kgc/api-credentials`. */
  readonly path: string;
}

export interface PathAccess extends Access {
  /** The API path. */
  readonly path: string;
}

/** Returns the reports of the environments that have a path. @throws UserError if none has it. */
export async function accessToPath(context: Context, { path: given, ...options }: PathOptions): Promise<PathAccess> {
  const { reports } = await access(context, options);
  const paths = [...new Set(reports.flatMap(pathsIn))];
  const named = reports.flatMap((report) => Reaches.in(report).paths.get(given) ?? []);
  const path = [given, ...named].find((candidate) => paths.includes(candidate));
  if (path === undefined) {
    throw new UserError(`--path: there is no '${given}'. ${suggestion(given, paths, 'docs/access lists all paths.')}`);
  }
  return { path, reports: reports.filter((report) => pathsIn(report).includes(path)) };
}

interface PageOptions extends ReportOptions {
  /** Branch or commit to compare with. @default - none */
  readonly base?: string | undefined;
}

/** Writes the reports as an HTML page. */
export async function accessPage(
  context: Context,
  { base, ...options }: PageOptions = {},
): Promise<{ readonly file: string }> {
  const { reports } = await access(context, options);
  const old = base === undefined ? [] : stacksAt(context.project, base, context.io.info);
  const compared = reports.map((now) => {
    const stacks = stacksIn(now.environment, old);
    return { now, ...(stacks.length > 0 && { before: accessReport(now.environment, stacks) }) };
  });
  return { file: writeAccessPage(context.project, { reports: compared, ...(base !== undefined && { base }) }) };
}

interface DocsOptions {
  /** Whether to update the files. @default false */
  readonly write?: boolean | undefined;
}

/** Lists the changes of access that docs/access does not have yet. */
export async function compareAccessDocs(
  { project }: Context,
  { write }: DocsOptions = {},
): Promise<{ readonly changes: readonly string[] }> {
  const { stacks } = synthesize({ project });
  const stale = staleFiles(project.root, new Map(accessPages.files(project, stacks)), [accessPages]);
  const changes = accessChanges(stale);
  if (write) writeFiles(project.root, stale);
  return { changes };
}

function stacksIn(name: string, stacks: readonly SynthesizedStack[]): readonly SynthesizedStack[] {
  return stacks.filter(({ environment }) => environment.name === name);
}
