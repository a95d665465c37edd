import { execFileSync } from 'node:child_process';
import { posix } from 'node:path';
import { load } from 'js-yaml';
import { refusalsSince } from '../../../../checks/changes/refusals';
import { stillUndeployable } from '../../../../checks/changes/undeployed';
import type { Project } from '../../../../config/project';
import { loadProject } from '../../../../synth/load-project';
import { readRecord } from '../../../../synth/record';
import { alertPages } from '../../../../toolkit/project/generated/alert-pages';
import {
  generatedFiles,
  refreshGeneratedFiles,
  staleGeneratedFiles,
  writeGeneratedFiles,
} from '../../../../toolkit/project/generated/generated-files';
import { pipelines } from '../../../../toolkit/project/generated/pipelines';
import { synthesizeAll } from '../../../all-stacks';
import { example } from '../../../example/project';
import { config, Folder, smallProject } from './small-project';

const { stacks } = synthesizeAll();
const files = generatedFiles(example, stacks, stillUndeployable(readRecord(example.root), example));
/** The example, as a team would have it: outside Strongroom's folder. */
const team: Project = { ...example, root: '/acme' };
const pipelinesOf = (project: Project) => new Map(pipelines.files(project, []));

test('the resources of the example project keep their Terraform addresses', () => {
  const recorded = readRecord(example.root);
  expect(Object.keys(recorded.environments)).toEqual(['dev', 'dr', 'prod', 'staging']);
  expect(refusalsSince(recorded, example.environments, stacks)).toEqual([]);
});

test('the generated files of the example project are committed. To update them: npx strongroom check --write', () => {
  expect(staleGeneratedFiles(example.root, files).map(({ path }) => path)).toEqual([]);
});

describe('writing', () => {
  test('every generated file is known by its mark, and so is deleted when it is no longer needed. Other files stay', () => {
    const mine = {
      'manifests/prod/mine.yaml': 'a',
      'docs/access/README.md': 'b',
      '.github/workflows/mine.yml': 'c',
      'docs/runbooks/ours.md': 'd',
    };
    const folder = new Folder().write(mine);
    const all = new Map([...files, ...alertPages.files(team, [])]);
    expect(writeGeneratedFiles(folder.root, all).toSorted()).toEqual([...all.keys()].sort());
    expect(writeGeneratedFiles(folder.root, all)).toEqual([]);
    writeGeneratedFiles(folder.root, new Map());
    expect(folder.files()).toEqual(mine);
    expect(folder.has('manifests/dev')).toBe(false);
  });

  test.each([
    'manifests/prod/myapp.yaml',
    '.checkov.yaml',
    'docs/access/prod.md',
    'addresses.json',
    '.gitlab-ci.yml',
    'terraform.rc',
  ])('if %s is a file of the user, nothing is written', (path) => {
    const folder = new Folder().write({ [path]: 'mine' });
    expect(() => writeGeneratedFiles(folder.root, files)).toThrow(`${path}: Strongroom generates a file of this name`);
    expect(folder.files()).toEqual({ [path]: 'mine' });
  });

  test('line ends of Windows are not a difference', () => {
    const folder = new Folder().write(
      Object.fromEntries([...files].map(([path, text]) => [path, text.replaceAll('\n', '\r\n')])),
    );
    expect(staleGeneratedFiles(folder.root, files)).toEqual([]);
  });

  test('the files of version 0.1 are replaced, also with the changes that its manual asks for, but with no others', () => {
    const old = [...pipelinesOf(example).keys()].filter((path) => !path.endsWith('vulnerabilities.yml'));
    const paths = [...old, 'terraform.rc', '.checkov.yaml'];
    const released = (path: string) =>
      execFileSync('git', ['show', `5693f84:${path}`], { encoding: 'utf8' })
        .replaceAll('strongroom-example/platform', 'acme/vault')
        .replace('[dev, staging, prod, dr]', '[acmeprod]');
    const folder = new Folder().write(Object.fromEntries(paths.map((path) => [path, released(path)])));
    const conflicts = () =>
      staleGeneratedFiles(folder.root, files).flatMap(({ path, conflict }) => (conflict ? path : []));
    expect(conflicts()).toEqual([]);
    folder.replace('.github/workflows/drift.yml', '0 2 * * *', '0 3 * * *');
    expect(conflicts()).toEqual(['.github/workflows/drift.yml']);
  });

  test('a command that refreshes the files does not write past a refusal', async () => {
    const folder = smallProject();
    const refresh = async () => refreshGeneratedFiles(await folder.inside('.', loadProject));
    expect(await refresh()).toContain('docs/access/qa.md');
    const before = folder.replace(config, "tenants: ['shop']", 'tenants: []').files();
    await expect(refresh()).rejects.toThrow('because a change is refused');
    expect(folder.files()).toEqual(before);
  });
});

describe('pipelines', () => {
  // biome-ignore lint/suspicious/noExplicitAny: the schemas are those of GitHub and GitLab.
  const parsed = (project: Project, path: string): any => load(pipelinesOf(project).get(path)!);
  const withoutGithub: Project = {
    ...team,
    organization: { ...team.organization, github: undefined },
    environments: team.environments.map((one) => ({ ...one, logins: { ...one.logins, github: undefined } })),
  };
  const disposable: Project = { ...team, environments: team.environments.filter(({ disposable }) => disposable) };

  test('name the repository and the environments of the project', () => {
    const github = { repositoryId: '1', planWorkflow: 'acme/vault/.github/workflows/plan.yml@refs/tags/v1' };
    const acme = {
      ...team,
      organization: { ...team.organization, github },
      environments: [{ ...team.environments[1]!, name: 'no' }],
    };
    expect(parsed(acme, '.github/workflows/pull-request.yml').jobs.plan.uses).toBe(
      'acme/vault/.github/workflows/plan.yml@v1',
    );
    expect(parsed(acme, '.github/zizmor.yml').rules['unpinned-uses'].config.policies).toHaveProperty(['acme/vault/*']);
    expect(parsed(acme, '.gitlab-ci.yml')['apply no']).toMatchObject({
      environment: 'no',
      variables: { ENVIRONMENT: 'no' },
    });
    expect([...pipelinesOf(acme).values()].join('')).not.toMatch(/strongroom-example|__[A-Z]|^#(if|end)/m);
  });

  test("run a team's own tests, but not those of Strongroom in a fork", () => {
    const scripts = (project: Project) => [
      parsed(project, '.github/workflows/check.yml').jobs.test.steps.flatMap(({ run }: { run?: string }) => run ?? []),
      parsed(project, '.gitlab-ci.yml').test.script,
    ];
    expect(scripts(team)).toEqual(Array(2).fill(['npx strongroom check', 'npm test --if-present']));
    expect(scripts(example)).toEqual(Array(2).fill(['npx strongroom check']));
  });

  test.each([
    ['no repository at GitHub', withoutGithub],
    ['only disposable environments', disposable],
  ])('only check a project with %s', (_, project) => {
    const workflows = [...pipelinesOf(project).keys()].filter((path) => path.includes('workflows'));
    expect(workflows).toEqual(
      ['check', 'pull-request', 'vulnerabilities'].map((name) => `.github/workflows/${name}.yml`),
    );
    expect(Object.keys(parsed(project, '.github/workflows/pull-request.yml').jobs)).toEqual(['check', 'rehearse']);
  });

  test('of GitLab need no repository at GitHub, but an environment', () => {
    expect(parsed(withoutGithub, '.gitlab-ci.yml')).toHaveProperty('apply dev');
    expect(Object.keys(parsed(disposable, '.gitlab-ci.yml'))).toEqual([
      'workflow',
      'stages',
      'variables',
      'default',
      'test',
      'scan',
      'rehearse',
      'vulnerabilities',
    ]);
  });

  test('exist only for the systems that the project names', () => {
    expect([...pipelinesOf({ ...team, pipelines: ['gitlab'] }).keys()]).toEqual(['.gitlab-ci.yml']);
    expect(pipelinesOf({ ...team, pipelines: [] }).size).toBe(0);
  });
});

describe('the pages that alerts link to', () => {
  const pages = new Map(alertPages.files(team, []));

  test('are copied into a project, and link only to each other', () => {
    const targets = [...pages].flatMap(([path, text]) =>
      [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, file]) => posix.join(posix.dirname(path), file!)),
    );
    expect(targets).toContain('docs/runbooks/sealed.md');
    expect(targets.filter((target) => !pages.has(target))).toEqual([]);
    expect(pages.get('docs/alerts.md')).toMatch(/\(`node_modules\/strongroom\/docs\/[\w/#.-]+`\)/);
  });

  test('are not copied in a clone, nor into a project without alerts', () => {
    expect(alertPages.files(example, [])).toEqual([]);
    expect(
      alertPages.files({ ...team, environments: team.environments.filter(({ monitoring }) => !monitoring) }, []),
    ).toEqual([]);
  });
});
