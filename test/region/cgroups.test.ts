import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createCgroup } from '../../region/cgroups';

const root = mkdtempSync(join(tmpdir(), 'cgroups-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Files that the kernel would have. */
function files(contents: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(contents)) {
    mkdirSync(join(root, dirname(path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}
const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('on cgroup v2, a node has every controller that the kubelet needs and the machine has', () => {
  files({
    'v2/cgroup.controllers': 'cpuset cpu io memory pids rdma\n',
    'v2/region/cgroup.controllers': 'cpuset cpu memory pids\n',
  });
  createCgroup('region/node-a', join(root, 'v2'));
  expect(read('v2/cgroup.subtree_control')).toBe('+cpu +cpuset +memory +pids');
  expect(read('v2/region/cgroup.subtree_control')).toBe('+cpu +cpuset +memory +pids');
  // With controllers for others, it could not have processes of its own.
  expect(existsSync(join(root, 'v2/region/node-a/cgroup.subtree_control'))).toBe(false);
});

test('on cgroup v1, a node is in every hierarchy, and may use all processors', () => {
  files({ 'v1/memory/tasks': '', 'v1/cpuset/cpuset.cpus': '0-3\n', 'v1/cpuset/cpuset.mems': '0\n' });
  createCgroup('region/node-a', join(root, 'v1'));
  expect(existsSync(join(root, 'v1/memory/region/node-a'))).toBe(true);
  expect(read('v1/cpuset/region/cpuset.cpus')).toBe('0-3');
  expect(read('v1/cpuset/region/node-a/cpuset.mems')).toBe('0');
});
