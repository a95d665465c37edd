import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { validateWaivers } from '../../../../checks/guardrails/waivers';
import { listen } from '../../../../region/listen';
import { synthesize } from '../../../../synth/synthesize';
import { publishedImages, reportImages } from '../../../../toolkit/review/scan/images';
import { scans } from '../../../../toolkit/review/scan/scans';
import { runProgram } from '../../../cli/run-program';
import { restoreAfterEach } from '../../../conditions';
import { testContext } from '../../../context';
import { smallProject as projectOf, trial } from '../../../small-project';
import { Folder, smallProject } from '../check/small-project';

restoreAfterEach();

/** Puts a Trivy on PATH. @param found IDs of vulnerabilities by shell pattern of an image. `broken` makes the scan fail. */
function fakeTrivy(found: Readonly<Record<string, string>>): () => readonly string[] {
  const answer = (ids: string) => {
    if (ids === 'broken') return 'echo FATAL manifest unknown >&2; exit 1';
    const rest = { Severity: 'HIGH', PkgName: 'zlib', InstalledVersion: '1.2', FixedVersion: '1.3' };
    const Vulnerabilities = ids.split(' ').map((VulnerabilityID) => ({ VulnerabilityID, ...rest }));
    return `echo '${JSON.stringify({ Results: [{}, { Vulnerabilities }] }, null, 2)}'`;
  };
  const cases = Object.entries(found).map(([pattern, ids]) => `${pattern}) ${answer(ids)};;`);
  const script = `#!/bin/sh\n[ "$1" = image ] || exec echo 0.74.0\nfor image; do :; done\necho "$image" >> "\${0%/*}/scanned"
case $image in\n${cases.join('\n')}\n*) echo '{}';;\nesac\n`;
  const folder = new Folder().write({ trivy: script, scanned: '' });
  chmodSync(join(folder.root, 'trivy'), 0o755);
  process.env['PATH'] = `${folder.root}:${process.env['PATH']}`;
  return () => folder.read('scanned').split('\n').filter(Boolean);
}

const waiver = {
  rule: 'CVE-2024-1',
  at: 'quay.io/acme/proxy',
  reason: 'Not used',
  owner: 'infra',
  expires: '2999-01-01',
};
const quiet = () => {};

test('all images are reported, also after one that fails', async () => {
  fakeTrivy({ 'a:1': 'CVE-2024-1', 'b:1': 'broken', 'd:1': 'CVE-2024-2' });
  expect(await reportImages(testContext(), ['a:1', 'b:1', 'c:1', 'd:1'], [], quiet)).toMatchObject([
    { image: 'a:1', lines: ['CVE-2024-1 (HIGH): zlib 1.2, fixed in 1.3'] },
    { image: 'b:1', lines: [expect.stringMatching(/^not scanned: .*manifest unknown/)] },
    { image: 'd:1' },
  ]);
});

test.each([
  ['its image', {}, 0],
  ['its tag', { at: 'quay.io/acme/proxy:v1' }, 0],
  ['all images', { at: '*' }, 0],
  ['another tag', { at: 'quay.io/acme/proxy:v2' }, 1],
  ['another image', { at: 'quay.io/acme/pro' }, 1],
  ['another vulnerability', { rule: 'GHSA-v778-237x-gjrc' }, 1],
  ['a day that has passed', { expires: '2020-01-01' }, 1],
])('a waiver for %s never stops the synthesis, and hides only what it names', async (_, change, count) => {
  fakeTrivy({ '*': 'CVE-2024-1' });
  const waivers = [{ ...waiver, ...change }];
  validateWaivers(waivers, '2026-01-01');
  expect(await reportImages(testContext(), ['quay.io/acme/proxy:v1'], waivers, quiet)).toHaveLength(count);
});

test('an update is not refused for a vulnerability that the old version has too', async () => {
  fakeTrivy({ 'host:5000/a:2': 'CVE-2024-1 CVE-2024-2', 'host:5000/a:1': 'CVE-2024-1', 'b:1': 'CVE-2024-2' });
  const [report] = await reportImages(testContext(), ['host:5000/a:2'], [], quiet, ['host:5000/a:1', 'b:1']);
  expect(report?.lines).toEqual([expect.stringContaining('CVE-2024-2')]);
});

test('images are scanned at their publishers, not in the mirror of an environment', () => {
  const mirror = '987654321098.dkr.ecr.eu-central-1.amazonaws.com/mirror';
  const project = projectOf({ environments: [{ ...trial, images: { mirror } }] });
  const images = publishedImages(synthesize({ project }).stacks, project);
  expect(images).toContainEqual(expect.stringContaining('hashicorp/vault:'));
  expect(images.filter((image) => image.includes('.dkr.'))).toEqual([]);
});

test('a project without workflows of GitHub passes their scan', async () => {
  expect(
    await scans.workflows.run({ context: testContext(), outdir: '', stacks: [], repository: new Folder().root }, quiet),
  ).toBe('no workflows of GitHub');
});

test('a new vulnerability blocks only the change that adds its image, and opens one issue until it is fixed', async () => {
  const pod = (image: string) => ({ resource: { kubernetes_pod: { [image[0]!]: { image } } } });
  const project = smallProject({
    '.gitignore': 'node_modules\ncdktf.out\n',
    'cdktf.json': JSON.stringify({ app: 'cp -r base "$CDKTF_OUTDIR"' }),
  });
  expect((await project.run('synth')).status).toBe(0);
  const stack = 'stacks/qa-platform/cdk.tf.json';
  const written = Object.entries(project.files()).filter(([path]) => path.startsWith('cdktf.out/'));
  project
    .write(Object.fromEntries(written.map(([path, content]) => [path.replace('cdktf.out', 'base'), content])))
    .commit();

  const scanned = fakeTrivy({ '*': 'CVE-2024-1' });
  expect(await project.run('scan', 'images', '--since', 'HEAD')).toMatchObject({ status: 0 });
  project.write({ [`cdktf.out/${stack}`]: JSON.stringify(pod('acme/new:1')) });
  const refused = await project.run('scan', 'images', '--since', 'HEAD');
  expect([refused.status, scanned()]).toEqual([1, ['acme/new:1']]);
  expect(refused.stdout + refused.stderr).toMatch(/acme\/new:1.*CVE-2024-1/s);

  const issues: Record<string, string>[] = [];
  const { server, url } = await listen();
  server.on('request', async (request, response) => {
    const sent = await text(request);
    if (request.method === 'POST')
      issues.push({ number: 1, user: { login: 'github-actions[bot]' }, ...JSON.parse(sent) });
    if (request.method === 'PATCH') Object.assign(issues[0]!, JSON.parse(sent));
    response.end(JSON.stringify(issues));
  });
  const night = () =>
    project.inside('.', () =>
      runProgram(['ci', 'vulnerabilities'], { GITHUB_API_URL: url, GITHUB_TOKEN: 'of-the-job' }),
    );
  try {
    expect((await night()).status).toBe(0);
    expect(issues[0]!['body']).toMatch(/acme\/new:1.*hashicorp\/vault:/s);
    fakeTrivy({ 'acme/*': 'broken' });
    await night();
    expect(issues).toEqual([expect.not.objectContaining({ state: 'closed' })]);
    expect(issues[0]!['title']).toMatch(/^0 of \d+ images .*, 1 could not be scanned$/);
    fakeTrivy({});
    await night();
    expect(issues).toMatchObject([{ state: 'closed' }]);
  } finally {
    server.close();
  }
});
