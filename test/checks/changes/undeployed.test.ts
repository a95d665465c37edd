import { config, type Folder, smallProject } from '../../toolkit/review/check/small-project';

const [exampleAccount, account] = ['444455556666', '987654321098'];
const [exampleCentre, centre] = ["'example-cost-centre'", "'42'"];
const moved = (project: Folder, from: string, to: string) =>
  project.replace(config, `path: '${from}'`, `path: '${to}'`);
const refusal = '--approve tenant-shop/shop/kv';

/** Its only example value is the account. */
let recorded: Record<string, string>;
beforeAll(async () => {
  const project = smallProject().replace(config, 'digit.repeat(40)', "digit.repeat(39) + '1'");
  expect((await project.run('check', '--write')).status).toBe(0);
  recorded = { [config]: project.read(config), 'addresses.json': project.read('addresses.json') };
});

/** Its only example value is the cost centre. It has the mark as 0.2.0 writes it. */
const marked = () =>
  smallProject(recorded)
    .replace(config, exampleAccount, account)
    .replace(config, centre, exampleCentre)
    .replace('addresses.json', `"account": "${exampleAccount}"`, `"undeployable": true, "account": "${account}"`);

test('a new environment changes freely until its last example value is gone, whatever is committed or synthesized', async () => {
  const project = marked().commit();
  expect((await project.run('synth')).status).toBe(0);
  expect((await moved(project, 'shop', 'a').run('check', '--write')).status).toBe(0);
  project.replace(config, exampleCentre, centre);
  expect((await moved(project, 'a', 'b').run('check', '--write')).status).toBe(0);
  expect((await project.run('synth')).status).toBe(0);
  expect((await moved(project, 'b', 'c').run('check', '--write')).stdout).toContain(refusal);
});

test.each([
  ['the mark', () => marked().replace(config, exampleCentre, centre)],
  ['an example account', () => smallProject(recorded).commit().replace(config, exampleAccount, account)],
])('a synthesis that can be deployed replaces a record with %s, for good', async (_, deployable) => {
  const project = deployable();
  expect(await project.run('synth')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('qa can now be deployed'),
  });
  project.replace(config, centre, exampleCentre);
  expect((await moved(project, 'shop', 'a').run('synth')).stderr).toContain(refusal);
});

test('nothing is deployed with a committed mark, which each run of a pipeline would find again', async () => {
  const project = marked().replace(config, exampleCentre, centre).commit();
  const before = project.read('addresses.json');
  expect(await project.run('synth')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/marks qa .* check --write/),
  });
  expect([project.has('cdktf.out'), project.read('addresses.json')]).toEqual([false, before]);
});

test('the list that 0.2.0 kept in a working copy approves nothing', async () => {
  const project = smallProject({ ...recorded, '.strongroom/undeployed': 'qa\nqa tenant-shop\n' });
  expect((await moved(project, 'shop', 'a').run('check', '--write')).stdout).toContain(refusal);
});
