import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { htmlPage } from '../checks/access/html';
import { Reaches } from '../checks/access/page/reaches';
import { pathsIn, possibleReaders, usersOf } from '../checks/access/readers';
import { type AccessReport, accessReport } from '../checks/access/report';
import { suggestion } from '../constructs/suggestion';
import { UserError } from '../constructs/user-error';
import { stacksAt } from '../synth/base-branch';
import { inProject, loadProject } from '../synth/load-project';
import { synthesize } from '../synth/synthesize';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { accessChanges, accessPages } from './generated/from-stacks';
import { staleFiles, writeFiles } from './generated/stale-files';
import { colour, counted, paragraph, table } from './output';

interface AccessOptions {
  readonly html?: boolean;
  readonly base?: string;
  readonly env?: string;
  readonly json?: boolean;
  readonly write?: boolean;
  readonly check?: boolean;
  readonly path?: string;
}

export function access({ env, json, write, check, path, html, base }: AccessOptions): void {
  if (html && (json || write || check || path !== undefined)) {
    throw new UserError('--html cannot be used with --json, --write, --check or --path. Choose one.');
  }
  if (base !== undefined && !html)
    throw new UserError('--base is for --html, which shows the differences. Add --html.');
  if (env !== undefined && (write || check)) {
    throw new UserError('--env cannot be used with --write or --check, which compare all environments. Leave it out.');
  }
  if (path !== undefined && (write || check)) {
    throw new UserError('--path cannot be used with --write or --check, which compare all paths. Leave it out.');
  }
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
  console.log(json ? JSON.stringify(reports, null, 2) : reports.map(overview).join('\n\n'));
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

/** The report for a terminal: what a person must know first, then a line for each principal. */
function overview({ environment, principals, rules, unread }: AccessReport): string {
  const escalating = principals.filter(({ escalations }) => escalations.length > 0);
  const ways = escalating.flatMap(({ name, escalations }) => {
    const others = escalations.length > 1 ? `, and ${counted(escalations.length - 1, 'other way')}` : '';
    return paragraph('  ', `${name} can ${escalations.at(-1)!.power}${others}`, 4);
  });
  const rows = principals.map(({ name, logins, access }) => {
    const methods = [...new Set(logins.map(({ at }) => at.replace(/\/(role|login)\/.*$/, '')))];
    return [access.length, name, methods.join(' ') || '-'] as const;
  });
  return [
    colour.bold(`${environment}: ${counted(principals.length, 'principal')}, ${counted(rules, 'rule')}`),
    ...(ways.length > 0 ? ['', colour.yellow('Can escalate privileges'), ...ways] : []),
    ...(unread.length > 0
      ? ['', colour.yellow('Secrets that nobody can read'), ...unread.map((path) => `  ${path}`)]
      : []),
    ...['', table(['paths', 'principal', 'logs in at'], rows), ''],
    `All paths: npx strongroom access --write, then see docs/access/${environment}.md`,
    'Who can read a secret: npx strongroom access --path <path>',
  ].join('\n');
}

function writeHtml(reports: readonly AccessReport[], base?: string): void {
  const old = base === undefined ? [] : stacksAt(base);
  const compared = reports.map((now) => {
    const stacks = old.filter(({ environment }) => environment.name === now.environment);
    return { now, ...(stacks.length > 0 && { before: accessReport(now.environment, stacks) }) };
  });
  const file = inProject('.strongroom/access.html');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, htmlPage({ reports: compared, ...(base !== undefined && { base }) }));
  console.log(`Wrote ${file}. Open it in a browser. It needs no server.`);
}

/** Who can read a path in one environment, and who could get access to it. One sentence each. */
interface Readers {
  readonly readers: readonly string[];
  readonly others: readonly string[];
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
    for (const reader of readers) console.log(`  ${reader}`);
    if (others.length > 0) console.log('Could get access:');
    for (const other of others) console.log(`  ${other}`);
  }
}

function readersOf(path: string, report: AccessReport): Readers {
  const readers = usersOf(path, report).filter(({ access }) => access.capabilities.includes('read'));
  const { environment, iamRoles, copies } = report;
  return {
    readers: readers.map(({ principal: { name, logins }, access }) => {
      const places = [...new Set(logins.map(({ at }) => at))].join(', ');
      return `${name}, through "${access.path}" of policy ${access.policies.join(' and ')}; ${places || 'no login has it'}`;
    }),
    others: [
      ...possibleReaders(path, report).map(({ principal, powers }) => {
        const more = powers.length > 1 ? ` (${powers.length - 1} more in docs/access)` : '';
        return `${principal.name} can ${powers.at(-1)!}${more}`;
      }),
      ...copies
        .filter((copy) => copy.path === path)
        .map(({ namespace, secret }) => `Whoever can read the Kubernetes Secret ${namespace}/${secret} has a copy`),
      ...(copies.some(({ by }) => by === 'Vault Secrets Operator')
        ? ['The Vault Secrets Operator can log in as every service account of the cluster']
        : []),
      ...iamRoles.flatMap(({ arn, access }) => {
        const role = arn.replace(/^.*:role\//, '').replace(`-${environment}-`, '-<environment>-');
        const administers = access.includes('administers the cluster');
        return administers ? `IAM role ${role} can log in as every service account of the cluster` : [];
      }),
    ],
  };
}

const committed = 'Commit docs/access.';
const accept = 'To accept them, run npx strongroom access --write, and commit docs/access.';
