import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { libraryRoot } from '../../../config/library';
import { listen } from '../../../region/listen';
import { platform, releases } from '../../../toolkit/toolchain/releases';

const script = (text: string) => `#!/bin/sh\n${text}\n`;
const zip = zipSync({ vault: Buffer.from(script('echo publisher')), 'LICENSE.txt': Buffer.from('text') });
const release = { ...releases.vault, checksums: { [platform]: createHash('sha256').update(zip).digest('hex') } };
const micromamba = (program: string) =>
  `[ "$1" = create ] || exit 0; /bin/mkdir -p "$5/bin"; printf '${script('echo Terraform v1.15.5 of conda')}' > "$5/bin/${program}"; /bin/chmod +x "$5"/bin/*`;
const provideTwice = `const provide = () => require('./toolkit/toolchain/programs').provideProgram(io, ${JSON.stringify(release)});
  provide().then(provide).then((path) => require('node:fs').readFileSync(path, 'utf8'))`;

/** Runs an expression on a machine with an empty cache and only these programs. @param served Null if the publisher is down. */
async function onMachine(programs: Record<string, string>, served: Uint8Array | null = zip, expression = provideTwice) {
  const folder = mkdtempSync(join(tmpdir(), 'programs-'));
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(folder, name), script(text), { mode: 0o755 });
  const { server, url } = await listen();
  const downloads: string[] = [];
  server.on('request', (request, response) => {
    if (request.method === 'GET') downloads.push(request.url!);
    if (served) response.end(served);
    else request.destroy();
  });
  const program = `const io = { info: console.log, withStatus: (work) => work(console.log) };
    ${expression}.then(console.log, ({ message }) => console.log(message))`;
  const env = { PATH: folder, XDG_CACHE_HOME: folder, STRONGROOM_RELEASES_URL: url, TMPDIR: tmpdir() };
  const text = await new Promise((done) =>
    execFile(process.execPath, ['-r', 'tsx/cjs', '-e', program], { env, cwd: libraryRoot }, (_, out, errors) =>
      done(out + errors),
    ),
  );
  server.close();
  return { text, downloads, cached: () => readdirSync(join(folder, 'strongroom')) };
}

test('a program on PATH comes first', async () => {
  const { text } = await onMachine({ vault: 'echo Vault v1.21.4', micromamba: micromamba('vault') });
  expect(text).toBe(`${script('echo Vault v1.21.4')}\n`);
});

test('micromamba replaces a program that is too old', async () => {
  const found = await onMachine({ vault: 'echo Vault v1.9.0', micromamba: micromamba('vault') });
  expect(found).toMatchObject({ text: expect.stringContaining('of conda'), downloads: [] });
});

test('if micromamba fails, the program is downloaded once, with progress', async () => {
  const { text, downloads } = await onMachine({ micromamba: '[ "$1" = --version ]' });
  expect(text).toMatch(/1 of 1 MiB.*echo publisher/s);
  expect(downloads).toEqual([`/vault/${release.version}/vault_${release.version}_${platform}.zip`]);
});

test.each([
  ['has the checksum', zipSync({ vault: Buffer.from('other') })],
  ['does not answer', null],
])(
  'a download that fails leaves nothing, and names the commands that install the program: %s',
  async (reason, served) => {
    const { text, cached } = await onMachine({}, served);
    expect(text).toMatch(new RegExp(`micromamba is not on PATH.*${reason}.*brew install hashicorp/tap/vault`, 's'));
    expect(cached()).toEqual([]);
  },
);

test('commands that deploy fetch Terraform, and then run it', async () => {
  const expression = `const { requireTerraform, terraformVersion } = require('./toolkit/toolchain/terraform-tool');
    requireTerraform(io).then(terraformVersion)`;
  const { text } = await onMachine({ micromamba: micromamba('terraform') }, null, expression);
  expect(text).toMatch(/\n1\.15\.5\n$/);
});

test.each(Object.values(releases))('CI tests the $name that users get from conda-forge', ({ name, condaVersion }) => {
  expect(readFileSync(join(libraryRoot, '.ci/programs.txt'), 'utf8')).toContain(`\n${name}=${condaVersion}\n`);
});
