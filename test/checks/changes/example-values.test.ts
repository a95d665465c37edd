import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { libraryRoot } from '../../../config/library';
import { runNew } from '../../cli/new-project';
import { config, Folder, smallProject } from '../../toolkit/review/check/small-project';

const account = '987654321098';
const dev = 'environments/dev.ts';
const key = (digits: string) => digits.repeat(10);
const holders = `kim=${key('12AB')},lee=${key('34AB')}`;
const company = { account, repository: 'acme/platform', repositoryId: '812345678', costCentre: 'cc-42' };
const accepted = { status: 0 };
const refused = (at: string) => ({ status: 1, stdout: expect.stringContaining(`--approve ${at}`) });

/** Each command loads the project's files again. */
function run(project: Folder, ...args: readonly string[]) {
  for (const file of Object.keys(require.cache)) if (file.startsWith(project.root)) delete require.cache[file];
  return project.run(...args);
}
const record = (project: Folder) => run(project, 'check', '--write');
const move = (project: Folder, file = dev) => project.replace(file, 'ap-southeast-1', 'eu-west-1');

function nameHolders(project: Folder): Folder {
  const [examples] = /recovery: \{.*?\n {2}\}/s.exec(project.read(dev))!;
  const own = `kim: { fingerprint: '${key('12AB')}' }, lee: { fingerprint: '${key('34AB')}' }`;
  return project.replace(dev, examples, `recovery: { threshold: 2, holders: { ${own} } }`);
}

/** A new project, committed and synthesized. TypeScript checks only `src/`. */
async function started(answers: Parameters<typeof runNew>[1]): Promise<Folder> {
  const project = new Folder();
  await runNew(project.root, answers);
  symlinkSync(join(libraryRoot, 'node_modules'), join(project.root, 'node_modules'));
  project.write({ 'tsconfig.json': smallProject().read('tsconfig.json'), 'src/empty.ts': '' }).commit();
  expect(await run(project, 'synth')).toMatchObject(accepted);
  return project;
}

test('the examples of a new project are replaced one by one without approvals, and then it is protected', async () => {
  const project = await started({ repository: company.repository, costCentre: company.costCentre });
  expect(await record(move(project))).toMatchObject(accepted);
  project.write({ [dev]: project.read(dev).replaceAll('111122223333', account) });
  expect(await record(project)).toMatchObject(accepted);
  expect(await record(nameHolders(project))).toMatchObject(accepted);
  project.replace('environments/organization.ts', '700100200', company.repositoryId);
  expect(await record(project.replace(dev, 'nodes: 3', 'nodes: 5'))).toMatchObject(accepted);
  expect(await record(project.replace(dev, 'kim:', 'max:'))).toMatchObject(refused('dev/recovery'));
});

test('the protection begins with the first synthesis that can be deployed, also without check --write', async () => {
  const project = nameHolders(await started(company));
  expect(await run(project, 'synth')).toMatchObject({ ...accepted, stderr: expect.stringContaining('Commit') });
  expect(await record(move(project))).toMatchObject(refused('dev/region'));
});

test('a new environment that was disposable can have been deployed with its examples', async () => {
  const project = (await started(company)).replace(dev, 'stages:', 'disposable: true, stages:');
  expect(await run(project, 'synth')).toMatchObject(accepted);
  expect(await record(project.replace(dev, 'disposable: true, ', ''))).toMatchObject(accepted);
  expect(await record(move(project))).toMatchObject(refused('dev/region'));
});

test('an existing state bucket begins the protection, because an apply then needs no bootstrap', async () => {
  const project = await started(company);
  project.replace(dev, 'stages:', "existing: { stateBucket: { name: 'acme-states' } }, stages:");
  expect(await record(project)).toMatchObject(accepted);
  expect(await record(move(project))).toMatchObject(refused('dev/region'));
});

test('a later example ends no protection, and env new frees only its own environment', async () => {
  const project = await started({ ...company, holders });
  project.replace(dev, key('12AB'), key('A1A1')).replace(dev, key('34AB'), key('A2A2'));
  expect(await run(project, 'check', '--write', '--approve', 'dev/recovery')).toMatchObject(accepted);
  expect(await run(project, 'env', 'new', 'qa', '--account', '987654321099')).toMatchObject(accepted);
  expect(await record(move(project.commit(), 'environments/qa.ts'))).toMatchObject(accepted);
  expect(await record(move(project))).toMatchObject(refused('dev/region'));
});

test('an environment that leaves the account of an example can replace its holders later', async () => {
  const project = smallProject();
  expect(await record(project)).toMatchObject(accepted);
  expect(await record(project.replace(config, '444455556666', account))).toMatchObject(accepted);
  expect(await record(project.replace(config, 'ann:', 'kim:'))).toMatchObject(accepted);
});
