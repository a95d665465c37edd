import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { App } from 'cdktf';
import type { Command, CommanderError } from 'commander';
import { changesBetween, pageOf } from '../checks/access/markdown';
import { accessReport } from '../checks/access/report';
import { commandLine } from '../cli/strongroom';
import { placeholdersIn } from '../config/placeholders';
import type { Tenant } from '../config/tenant';
import { prod } from '../environments/prod';
import { staging } from '../environments/staging';
import { Parcels } from '../examples/tenant';
import { addStacks } from '../stacks/environment-stacks';
import { TenantStack } from '../stacks/tenant-stack';
import { synthesizeApp } from '../synth/synthesize-app';
import { example, loadEnvironments } from './example/project';

const root = join(__dirname, '..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: root, encoding: 'utf8' }).trim().split('\n');

test('every link between pages leads to a file', () => {
  const broken = pages
    .filter((page) => existsSync(join(root, page)))
    .flatMap((page) =>
      [...read(page).matchAll(/\]\((?!https?:|#)([^)#\s]+)/g)]
        .map(([, link]) => link!)
        .filter((link) => !existsSync(join(root, dirname(page), link)))
        .map((link) => `${page}: ${link}`),
    );
  expect(broken).toEqual([]);
});

test('commands that install providers are shown with the configuration that limits them', () => {
  const installs = /^\$ .*\b(terraform .*\binit\b|cdktf (deploy|diff|destroy|watch)\b)/m;
  const blocks = pages
    .filter((page) => existsSync(join(root, page)))
    .flatMap((page) => [...read(page).matchAll(/```\w*\n(.*?)```/gs)].map(([, block = '']) => [page, block] as const))
    .filter(([, block]) => installs.test(block));
  expect(blocks.length).toBeGreaterThan(1);
  expect(blocks.filter(([, block]) => !block.startsWith('$ export TF_CLI_CONFIG_FILE=$PWD/terraform.rc\n'))).toEqual(
    [],
  );
});

test('docs/README.md leads to every page', () => {
  const contents = read('docs/README.md');
  const missing = pages.filter((page) => /^docs\/[^/]+\.md$/.test(page) && page !== 'docs/README.md');
  expect(missing.filter((page) => !contents.includes(`(${page.slice('docs/'.length)})`))).toEqual([]);
});

/** Arguments of each `npx strongroom` in a text. Placeholders such as `<env>` are values. */
const commandsIn = (text: string) =>
  [...text.matchAll(/npx strongroom ((?:'[^']*'|<[\w ]+>|[^`'|#<>()\n])+)/g)].map(([, line]) =>
    line!
      .replace(/<[\w ]+>/g, 'prod')
      .replace(/ (--|&&) .*/, '')
      .replace(/[.,:;\\]?\s*$/, '')
      .split(/\s+/),
  );

test('the command line accepts every command in the documentation', async () => {
  const withoutActions = (command: Command): Command => {
    for (const inner of command.commands) withoutActions(inner);
    command.configureOutput({ writeOut: () => {}, writeErr: () => {} });
    return command.commands.length > 0 ? command : command.action(() => {});
  };
  const commands = pages
    .filter((page) => !page.startsWith('docs/refusals/') && existsSync(join(root, page)))
    .flatMap((page) => commandsIn(read(page)));
  expect(commands.length).toBeGreaterThan(50);
  const refused = await Promise.all(
    commands.map(async (args) => {
      const error = await withoutActions(commandLine())
        .parseAsync(args, { from: 'user' })
        .then(
          () => undefined,
          (error: CommanderError) => error,
        );
      // Some sentences name a command without its arguments.
      return /unknown|excess/.test(error?.code ?? '') ? [`${args.join(' ')}: ${error?.message}`] : [];
    }),
  );
  expect(refused.flat()).toEqual([]);
});

test('README and docs/deploy.md deploy with the same commands, in the same order', () => {
  const section = (file: string, title: string) => read(file).split(`## ${title}\n`)[1]!.split('\n## ')[0]!;
  const order = (text: string) =>
    commandsIn(text)
      .map(([command]) => command)
      .filter((command, index, all) => command !== all[index - 1]);
  const steps = ['preflight', 'bootstrap', 'apply', 'init', 'apply', 'seed'];
  expect(order(section('README.md', 'Deploy'))).toEqual(steps);
  expect(order(section('docs/deploy.md', 'The first deployment'))).toEqual(steps);
});

describe('the environment in docs/add-an-environment.md', () => {
  const page = read('docs/add-an-environment.md');
  const literal = (start: string, end: string) => {
    const [, text] = page.split(start);
    return new Function(`return ${text!.split(end)[0]}`)();
  };
  const qa = literal('export const qa = ', ' satisfies');

  test('can be synthesized beside those of this repository, but not deployed before its example values are replaced', () => {
    const environment = loadEnvironments([staging, prod, qa]).at(-1)!;
    const { stacks } = synthesizeApp([environment], (app) => addStacks(app, environment, example));
    expect(stacks.map(({ part }) => part).filter((part) => part.startsWith('tenant'))).toEqual([]);
    expect(placeholdersIn(environment).map(({ place }) => place)).toEqual([
      'qa: account',
      ...['ann', 'ben', 'cleo'].map((holder) => `qa: recovery.holders.${holder}.fingerprint`),
      ...['alertsPage', 'oidc.discoveryUrl', 'github.repositoryId', 'github.planWorkflow'].map(
        (field) => `organization: ${field}`,
      ),
    ]);
  });

  test('can do without single sign-on', () => {
    const logins = literal('```ts\nlogins: ', ',\n```');
    expect(loadEnvironments([{ ...qa, logins }])[0]!.logins).toMatchObject({ oidc: undefined, github: undefined });
  });
});

/** The program as its documentation shows it, where imports are those of a file in `tenants/`. */
const tenantFile = (file: string) => read(file).replaceAll("'../tenants/", "'./").trimEnd();
const indented = (text: string) => text.replace(/^(?=.)/gm, '   ');

test('the tenants of the documentation are those of examples/', () => {
  const simple = tenantFile('examples/tenant.ts');
  expect(read('README.md')).toContain(simple.slice(simple.indexOf('/**')));
  expect(read('docs/add-a-tenant.md')).toContain(indented(simple));
  expect(read('docs/add-a-tenant.md')).toContain(tenantFile('examples/tenant-with-database.ts'));
});

describe('a new tenant in prod', () => {
  const [environment] = loadEnvironments([prod]);
  const stacksWith = (Tenant?: Tenant) =>
    synthesizeApp([environment!], (app: App) => {
      addStacks(app, environment!, example);
      if (Tenant) new TenantStack(app, environment!, 'parcels', Tenant);
    }).stacks;

  test('gets the policy that README shows, and its pull request says who gains what', () => {
    const [before, now] = [stacksWith(), stacksWith(Parcels)];
    const [policy] = now.find(({ part }) => part === 'tenant-parcels')!.resources('vault_policy');
    expect(read('README.md')).toContain(`\`\`\`hcl\n${String(policy!.config['policy']).trimEnd()}\n\`\`\``);
    const [old, current] = [before, now].map((stacks) => pageOf(accessReport('prod', stacks)));
    const gains = changesBetween(old!, current!, 'prod').filter((line) => line.includes('parcels'));
    expect(gains.length).toBeGreaterThan(1);
    expect(read('docs/add-a-tenant.md')).toContain(gains.join('\n'));
  });
});
