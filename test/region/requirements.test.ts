import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as requirements from '../../region/requirements';
import { restoreAfterEach } from '../conditions';

restoreAfterEach();

test('all that a machine lacks is listed at once, with the way to get it', () => {
  // The variables are read when the module is loaded.
  const env = { XDG_CACHE_HOME: mkdtempSync(join(tmpdir(), 'cache-')), PATH: __dirname, TMPDIR: tmpdir() };
  const script = `const { stacks } = require('./synth/synthesize.ts').synthesizeOne('local');
    require('./region/requirements.ts').missingRequirements(stacks).then((lines) => console.log(lines.join('\\n')));`;
  const missing = execFileSync(process.execPath, ['-r', 'tsx/cjs', '-e', script], { env, encoding: 'utf8' });
  expect(missing).toMatch(/apt-get install .*conntrack containerd/);
  expect(missing).toContain('terraform is not on PATH. Install it: https://developer.hashicorp.com/terraform/install');
  expect(missing).toContain('strongroom/providers has no provider aws/6.46.0, ');
  expect(missing).toContain('strongroom/charts has no chart vault-0.34.1, cert-manager-v1.21.1, gatekeeper-3.23.1.');
  expect(missing).toMatch(/no container image .*docker.io\/hashicorp\/vault:.+ Run npx strongroom images\./);
});

test('on another system, only the way to Linux is shown', async () => {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'darwin' });
  const missing = await requirements
    .missingRequirements([])
    .finally(() => Object.defineProperty(process, 'platform', { value: platform }));
  expect(missing).toEqual([expect.stringContaining('development container')]);
});

test.each(['docs/guides/region.md', '.devcontainer/setup.sh'])(
  '%s installs the packages that a region needs',
  (file) => {
    const text = readFileSync(join(__dirname, '../..', file), 'utf8').replaceAll('\\\n', ' ');
    const installed = /apt-get install (?:--\S+ )*(.+)/.exec(text)![1]!.trim().split(/\s+/);
    expect(installed.sort()).toEqual([...new Set(Object.values(requirements.packages))].sort());
  },
);
