import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { synthesizeOne } from '../../synth/synthesize';

const cache = mkdtempSync(join(tmpdir(), 'cache-'));
const { stacks } = synthesizeOne('local');
let requirements: typeof import('../../region/requirements');

beforeAll(async () => {
  // These are read when the module is loaded.
  process.env['XDG_CACHE_HOME'] = cache;
  for (const name of ['PROVIDER_MIRROR', 'CHARTS', 'IMAGES']) process.env[`STRONGROOM_${name}`] = '';
  requirements = await import('../../region/requirements');
});
afterAll(() => rmSync(cache, { recursive: true }));

test('all that a machine lacks is listed at once, with the way to get it', async () => {
  process.env['PATH'] = __dirname;
  const missing = (await requirements.missingRequirements(stacks)).join('\n');
  expect(missing).toMatch(/apt-get install .*conntrack containerd/);
  expect(missing).toContain('terraform is not on PATH. Install it: https://developer.hashicorp.com/terraform/install');
  expect(missing).toContain('strongroom/providers has no provider aws/5.100.0, ');
  expect(missing).toContain('strongroom/charts has no chart vault-0.34.1, cert-manager-v1.21.1, gatekeeper-3.23.1.');
  expect(missing).toMatch(/no container image .*docker.io\/hashicorp\/vault:.+ Run npm run images/);
});

test('on another system, only the way to Linux is shown', async () => {
  const platform = jest.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
  const missing = await requirements.missingRequirements(stacks);
  platform.mockRestore();
  expect(missing).toEqual([expect.stringContaining('development container')]);
});

test.each(['docs/region.md', '.devcontainer/setup.sh'])('%s installs the packages that a region needs', (file) => {
  const text = readFileSync(join(__dirname, '../..', file), 'utf8').replaceAll('\\\n', ' ');
  const installed = /apt-get install (?:--\S+ )*(.+)/.exec(text)![1]!.trim().split(/\s+/);
  expect(installed.sort()).toEqual([...new Set(Object.values(requirements.packages))].sort());
});
