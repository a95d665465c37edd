import { execFileSync } from 'node:child_process';
import { exceptUndeployed } from '../../../checks/changes/undeployed';
import { noteUndeployed } from '../../../synth/undeployed';
import { config, Folder, smallProject } from '../../toolkit/review/check/small-project';

const places = ['dev tenant-a/a/kv', 'dev dev-tenant-a', 'dev tenant-ab/ab/kv', 'dev dev/region', 'qa tenant-a/a/kv'];
const refusedIn = ({ root }: Folder) => {
  const all = places.map((one) => ({
    environment: one.split(' ')[0]!,
    at: one.split(' ')[1]!,
    problem: '',
    steps: [],
  }));
  return exceptUndeployed(root, all).map(({ environment, at }) => `${environment} ${at}`);
};

test('a new stack or environment can change freely, and nothing else can', () => {
  const folder = new Folder();
  expect(refusedIn(folder)).toEqual(places);
  noteUndeployed(folder.root, 'dev', 'tenant-a');
  expect(refusedIn(folder)).toEqual(places.slice(2));
  noteUndeployed(folder.root, 'dev');
  expect(refusedIn(folder)).toEqual(places.slice(4));
});

test('a commit ends that, even if it is reset', () => {
  const folder = new Folder().write({ '.gitignore': '.strongroom', 'addresses.json': '"dev": {\n' }).commit();
  noteUndeployed(folder.root, 'dev', 'tenant-a');
  folder.write({ 'addresses.json': '"dev": {\n"tenant-a": {\n' });
  expect(refusedIn(folder)).toEqual(places.slice(2));
  folder.commit();
  execFileSync('git', ['reset', '--quiet', 'HEAD~'], { cwd: folder.root });
  expect(refusedIn(folder)).toEqual(places);
});

test('check --write records the change of a new tenant, until its stack has been written', async () => {
  const project = smallProject();
  expect((await project.run('check', '--write')).status).toBe(0);
  noteUndeployed(project.root, 'qa', 'tenant-shop');
  const moved = (from: string, to: string) => project.replace(config, `path: '${from}'`, `path: '${to}'`);
  expect((await moved('shop', 'shop-kv').run('check', '--write')).status).toBe(0);
  expect((await project.run('synth')).status).toBe(0);
  expect((await moved('shop-kv', 'shop').run('check', '--write')).stdout).toContain('--approve tenant-shop/shop/kv');
});
