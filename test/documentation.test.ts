import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SecurityGroup } from '@cdktf/provider-aws/lib/security-group';
import type { Command, CommanderError } from 'commander';
import { checkStacks } from '../checks/guardrails/check';
import { commandLine } from '../cli/strongroom';
import { placeholdersIn } from '../config/placeholders';
import { readProject } from '../config/project';
import type { Waiver } from '../config/waiver';
import { prod } from '../environments/prod';
import { staging } from '../environments/staging';
import { Parcels } from '../examples/tenant';
import { addStacks } from '../stacks/environment-stacks';
import { TenantStack } from '../stacks/tenant-stack';
import config from '../strongroom.config';
import { synthesize } from '../synth/synthesize';
import { synthesizeApp } from '../synth/synthesize-app';
import { example, loadEnvironments } from './example/project';

const root = join(__dirname, '..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: root, encoding: 'utf8' })
  .trim()
  .split('\n')
  .filter((page) => existsSync(join(root, page)));

const withoutBlocks = (page: string) => read(page).replace(/^ *```.*?^ *```$/gms, '');

/** The anchors that GitHub gives the headings of a page. */
const anchorsOf = (page: string) =>
  [...withoutBlocks(page).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

/** The links of a page inside this repository. */
const linksOf = (page: string) =>
  [...withoutBlocks(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].map(([, path, anchor]) => ({
    target: path ? join(dirname(page), path) : page,
    anchor,
  }));

test('every link leads to a file, and to a heading if it names one', () => {
  const anchors = new Map(pages.map((page) => [page, anchorsOf(page)]));
  const broken = pages.flatMap((page) =>
    linksOf(page)
      .filter(({ target, anchor }) =>
        anchor ? !anchors.get(target)?.includes(anchor) : !existsSync(join(root, target)),
      )
      .map(({ target, anchor }) => `${page}: ${target}${anchor ? `#${anchor}` : ''}`),
  );
  expect(broken).toEqual([]);
});

test('the manual of the installed package links only to files of the package', () => {
  // npm adds these two to every package.
  const entries: string[] = ['README.md', 'LICENSE', ...JSON.parse(read('package.json')).files];
  const isIn = (path: string, entry: string) => `${path}/`.startsWith(`${entry}/`);
  const isPacked = (path: string) =>
    entries.some((entry) => isIn(path, entry)) && !entries.some((entry) => isIn(`!${path}`, entry));
  const manual = pages.filter(isPacked);
  expect(manual).toEqual(expect.arrayContaining(['docs/runbooks/sealed.md', 'examples/README.md']));
  const broken = manual.flatMap((page) =>
    linksOf(page).flatMap(({ target }) => (isPacked(target) ? [] : [`${page}: ${target}`])),
  );
  expect(broken).toEqual([]);
});

/** Matches of an extended regular expression in the code, without tests. Fails if there is none. */
const inCode = (pattern: string) =>
  execFileSync('git', ['grep', '-ohE', pattern, '--', ':!test', ':!*.md'], { cwd: root, encoding: 'utf8' });

test('every page that the code names exists', () => {
  const named = new Set(inCode('docs/[a-z/-]+\\.md').trim().split('\n'));
  expect([...named].filter((page) => !pages.includes(page))).toEqual([]);
});

test('every section that a message names exists', () => {
  const named = [...inCode('"[A-Z][^"]+" in docs/[a-z/-]+\\.md').matchAll(/"(.+)" in (.+)/g)];
  expect(named.filter(([, heading, page]) => !read(page!).includes(`# ${heading}\n`))).toEqual([]);
});

test('the manual has no IDs of requirements, and no numbers of issues', () => {
  const manual = pages.filter((page) => !page.startsWith('test/'));
  expect(manual.filter((page) => /\b(EC|SD)-[A-Z\d]+-\d|§|\/(issues|pull)\/\d/.test(read(page)))).toEqual([]);
});

test('commands that install providers are shown with the configuration that limits them', () => {
  const installs = /^\$ .*\b(terraform .*\binit\b|cdktf (deploy|diff|destroy|watch)\b)/m;
  const blocks = pages
    .flatMap((page) => [...read(page).matchAll(/```\w*\n(.*?)```/gs)].map(([, block = '']) => [page, block] as const))
    .filter(([, block]) => installs.test(block));
  expect(blocks.length).toBeGreaterThan(1);
  expect(blocks.filter(([, block]) => !block.startsWith('$ export TF_CLI_CONFIG_FILE=$PWD/terraform.rc\n'))).toEqual(
    [],
  );
});

test('the table of README leads to every page', () => {
  const listed = linksOf('README.md').map(({ target }) => target);
  const manual = pages.filter((page) => /^docs\/((guides|operation|reference)\/)?[^/]+\.md$/.test(page));
  expect(manual.filter((page) => !listed.includes(page))).toEqual([]);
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
  const commands = pages.filter((page) => !page.startsWith('test/refusals/')).flatMap((page) => commandsIn(read(page)));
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

test('README and the first guide start a project with the same commands', () => {
  const commands = (page: string) => read(page).match(/(?<=^ *\$ ).+/gm)!;
  const start = commands('README.md').slice(2);
  expect(start).toContain('npx strongroom new');
  expect(commands('docs/getting-started.md').slice(0, start.length)).toEqual(start);
});

test('the fields in docs/guides/configuration.md add a stack, find something in it, and waive that', () => {
  const [, ...fields] = [...read('docs/guides/configuration.md').matchAll(/^```ts\n(.*?)^```$/gms)].map(
    ([, block]) => block,
  );
  const parts = fields.map((field) => new Function('SecurityGroup', `return {${field}}`)(SecurityGroup));
  const extend = (context: unknown) => {
    for (const part of parts) part.extend?.(context);
  };
  const own = Object.assign({}, ...parts, { extend });
  // The page must not fail on the last day of its waiver.
  const waivers = own.waivers.map((waiver: Waiver) => ({ ...waiver, expires: '9999-12-31' }));
  const project = readProject(
    { ...config, environments: [{ ...staging, tenants: [], databases: {} }], ...own, waivers },
    root,
  );
  const stacks = synthesize({ project }).stacks;
  const found = (waivers: readonly Waiver[]) =>
    checkStacks(stacks, { ...project, waivers }).findings.map(({ path }) => path);
  expect(found([])).toEqual(['staging-reports/jobs']);
  expect(found(waivers)).toEqual([]);
});

describe('the environment in docs/guides/add-an-environment.md', () => {
  const page = read('docs/guides/add-an-environment.md');
  const qa = new Function(`return ${/export const qa = (.*?) satisfies/s.exec(page)![1]}`)();

  test('gets a recovery environment by the fields on that page', () => {
    const fields = new Function(`return {${/```ts\n(name: 'dr'.*?)```/s.exec(page)![1]}}`)();
    const primary = { ...qa, name: 'prod', seal: { recoveryRegion: fields.region } };
    const { recovery: _, ...copy } = primary;
    const dr = loadEnvironments([primary, { ...copy, ...fields }]).at(-1)!;
    const { stacks } = synthesizeApp([dr], (app) => addStacks(app, dr, example));
    const [key] = stacks.find(({ part }) => part === 'seal')!.data('aws_kms_key');
    expect(key!.config['key_id']).toBe('alias/strongroom-prod-unseal');
  });

  test('can be synthesized beside those of this repository, but not deployed before its example values are replaced', () => {
    const environment = loadEnvironments([staging, prod, qa]).at(-1)!;
    const { stacks } = synthesizeApp([environment], (app) => addStacks(app, environment, example));
    expect(stacks.map(({ part }) => part).filter((part) => part.startsWith('tenant'))).toEqual([]);
    expect(placeholdersIn(environment, example.organization).map(({ place }) => place)).toEqual([
      'qa: account',
      ...['ann', 'ben', 'cleo'].map((holder) => `qa: recovery.holders.${holder}.fingerprint`),
      ...['alertsPage', 'oidc.discoveryUrl', 'github.repositoryId', 'github.planWorkflow'].map(
        (field) => `organization: ${field}`,
      ),
    ]);
  });
});

test('the arrows of stacks.svg are the dependencies of the stacks that follow from no others', () => {
  const [environment] = loadEnvironments([staging]);
  const { stacks } = synthesizeApp([environment!], (app) => addStacks(app, environment!, example));
  const needs = new Map(stacks.map(({ name, dependencies }) => [name, dependencies]));
  const before = (name: string): readonly string[] => needs.get(name)!.flatMap((one) => [one, ...before(one)]);
  const box = (name: string) => name.replace('staging-', '').replace(/^tenant-.+/, 'tenant');
  const direct = stacks.flatMap(({ name, dependencies }) =>
    dependencies.filter((one) => !dependencies.flatMap(before).includes(one)).map((one) => `${box(one)}.${box(name)}`),
  );
  expect(new Set(read('docs/stacks.svg').match(/(?<=<path id=")[^"]+/g))).toEqual(new Set(direct));
});

test('README shows the tenant of examples/, and the policy that it gets', () => {
  const source = read('examples/tenant.ts').trimEnd();
  expect(read('README.md')).toContain(source.slice(source.indexOf('/**')));
  const [environment] = loadEnvironments([prod]);
  const { stacks } = synthesizeApp([environment!], (app) => {
    addStacks(app, environment!, example);
    new TenantStack(app, environment!, 'parcels', Parcels);
  });
  const [policy] = stacks.find(({ part }) => part === 'tenant-parcels')!.resources('vault_policy');
  expect(read('README.md')).toContain(`\`\`\`hcl\n${String(policy!.config['policy']).trimEnd()}\n\`\`\``);
});
