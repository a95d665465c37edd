import { denial } from '../../checks/access/live/contents';
import { type LiveFacts, outOfSight, unreadableLines } from '../../checks/access/live/facts';
import { originLines } from '../../checks/access/live/origins';
import { mountOf } from '../../checks/access/mount-of';
import { Reaches } from '../../checks/access/page/reaches';
import { possibleReaders, readingUsersOf, usersOf } from '../../checks/access/readers';
import type { AccessReport } from '../../checks/access/report';
import { findProjectRoot } from '../../synth/project-root';
import { writeAccessPage } from '../../toolkit/review/access/page';
import { liveAccess, liveAccessPolicy } from '../../toolkit/review/live/access';
import type { LeastPolicy } from '../../toolkit/review/live/least-policy';
import { paragraph, printable } from '../../toolkit/text';
import { caller } from '../caller';
import { colour } from '../terminal/colour';
import { type AccessOptions, checkAccessOptions } from './access-options';
import { leftOut, listLimit, overview, printPageFile, readerLines, readersOf } from './access-output';

/** Runs `access --live`. Exits with 3 if a part of Vault could not be read. */
export async function liveAccessCommand(options: AccessOptions): Promise<void> {
  checkAccessOptions(options);
  const { env, policy, json, path, html } = options;
  // Imported only for --env, because loading CDKTF and its providers takes longer than reading most Vaults.
  const context = env === undefined ? caller() : (await import('../context')).environmentContext(env);
  if (policy) return printPolicy(await liveAccessPolicy(context));
  const report = await liveAccess(context, { withOrigins: path !== undefined });
  const live = report.live!;
  if (!live.complete) process.exitCode = 3;
  if (path !== undefined) return showReaders(path.replace(/^\/+/, ''), report, json);
  if (json) return printJson(report);
  if (html) printPageFile(writeAccessPage({ root: findProjectRoot() ?? '.' }, { reports: [{ now: report }] }));
  else console.log([overview(report), ...details(live), '', ...hints(live)].join('\n'));
  console.log(verdict(live).join('\n'));
}

function printPolicy({ hcl, unknown }: LeastPolicy): void {
  console.log(`# For strongroom access --live. It allows no write, and no read of a secret.\n${hcl.trimEnd()}`);
  if (unknown.length === 0) return;
  process.exitCode = 3;
  console.error(
    `This policy is not complete, because the token may not read ${unknown.join(', ')}. Print it again with a token that has it.`,
  );
}

function section(title: string, items: readonly (readonly string[])[]): readonly string[] {
  return items.length > 0 ? ['', colour.yellow(title), ...items.slice(0, listLimit).flat(), ...leftOut(items)] : [];
}

const item = (text: string): readonly string[] => paragraph('  ', printable(text), 4);

function details({ findings, disabled, differences }: LiveFacts): readonly string[] {
  const found = findings.map(({ lint, policy, line, path, message }) => [
    `  ${printable(`${policy}${line ? `:${line}` : ''}: ${lint}${path ? ` "${path}"` : ''}`)}`,
    ...paragraph('    ', printable(message)),
  ]);
  return [
    ...section('Disabled entities, which have no access', disabled.map(item)),
    ...section('Findings of the lint', found),
    ...section('Differences from the program', (differences ?? []).map(item)),
    ...(differences?.length === 0 ? ['', 'No difference from the program in policies, mounts, roles and groups.'] : []),
  ];
}

function hints({ differences }: LiveFacts): readonly string[] {
  return [
    'Who can read a secret: npx strongroom access --live --path <path>',
    'All paths: npx strongroom access --live --html',
    ...(!differences && findProjectRoot()
      ? ['Differences from the program: npx strongroom access --live --env <name>']
      : []),
  ];
}

function verdict(live: LiveFacts): readonly string[] {
  if (live.complete) return [outOfSight(live)];
  const isRefused = live.unreadable.some(({ reason }) => reason === denial);
  return [
    ...section('This answer is not complete. Could not read:', unreadableLines(live).map(item)),
    ...(isRefused ? ['The policy that it needs: npx strongroom access --live --policy'] : []),
  ];
}

/** @param given Any API path, or a secret of KV 2 as `vault kv get` names it. */
function showReaders(given: string, report: AccessReport, json?: boolean): void {
  const { environment, mounts } = report;
  const live = report.live!;
  const path = Reaches.in(report).pathOf(given)!;
  const readers = readingUsersOf(path, report);
  const found = readersOf(path, report, readers);
  if (json) {
    const users = usersOf(path, report).map(({ principal: { name, logins }, access: { reaches: _, ...rule } }) => ({
      principal: name,
      logins,
      rule,
    }));
    const possible = possibleReaders(path, report).map(({ principal, powers }) => ({
      principal: principal.name,
      powers,
    }));
    const { complete, unreadable } = live;
    console.log(JSON.stringify([{ environment, path, complete, unreadable, ...found, users, possible }], null, 2));
    return;
  }
  const isMounted = mountOf(`${path}/`, new Set(mounts.map((mount) => mount.path))) !== undefined;
  const origins = readers.map(({ principal, access }) => originLines(principal.logins, access.policies));
  const lines = [
    colour.bold(`${printable(path)} in ${environment}`),
    ...(isMounted || !live.complete ? [] : [colour.yellow('Nothing is mounted at this path. Check its spelling.')]),
    'Can read it:',
    ...readerLines(found, origins),
    ...verdict(live),
  ];
  console.log(lines.join('\n'));
}

/** Prints a list with one report, as `access --json` does. Each principal is printed separately, because Node.js limits the length of a string. */
function printJson({ principals, ...rest }: AccessReport): void {
  const text = JSON.stringify([{ ...rest, principals: [] }], null, 2);
  console.log(text.slice(0, text.lastIndexOf('[]') + 1));
  for (const [index, principal] of principals.entries()) {
    console.log(`      ${JSON.stringify(principal)}${index < principals.length - 1 ? ',' : ''}`);
  }
  console.log('    ]\n  }\n]');
}
