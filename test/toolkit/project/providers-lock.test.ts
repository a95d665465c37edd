// Terraform and OpenTofu are real here. The providers are scripts that nothing starts.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { lockCommand } from '../../../cli/project/providers-lock';
import { providers } from '../../../config/versions';
import { lockFileName, readLocks } from '../../../synth/lock-file';
import { writeOutput } from '../../../synth/outdir';
import { checksumsFile, checksumsVariable, missingChecksums } from '../../../synth/provider-checksums';
import { registries, terraformProgram } from '../../../synth/terraform-program';
import { findProgram } from '../../../toolkit/clients/command';
import { Terraform } from '../../../toolkit/clients/terraform';
import { terraformVersion } from '../../../toolkit/toolchain/terraform-tool';
import { restoreAfterEach, testUnless } from '../../conditions';

restoreAfterEach();

const start = process.cwd();
const here = `${process.platform}_${process.arch === 'x64' ? 'amd64' : process.arch}`;
const platform = [here, 'windows_amd64'];
const stack = { name: 'dev-seal', directory: 'out/stacks/dev-seal' };
const lockFile = join(stack.directory, lockFileName);
const missing = (program: string) => spawnSync(program, ['-help']).error && `${program} is not on PATH`;
let root: string;

function writeMirror(build: string): void {
  for (const registry of Object.values(registries))
    for (const [name, version] of Object.entries(providers))
      for (const one of platform) {
        const file = join('mirror', registry, 'hashicorp', name, version, one, `terraform-provider-${name}`);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, `#!/bin/sh\n# ${build} ${file}\n`, { mode: 0o755 });
      }
}

function synthesize(version: string = providers.aws): void {
  const json = JSON.stringify({ terraform: { required_providers: { aws: { source: 'aws', version } } } });
  writeOutput('out', new Map([['stacks/dev-seal/cdk.tf.json', Buffer.from(json)]]), true);
}

const init = () => new Terraform({}, join(root, 'logs')).init(stack);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  process.chdir(root);
  writeFileSync('strongroom.config.ts', '');
  writeMirror('first');
  Object.assign(process.env, { STRONGROOM_PROVIDER_MIRROR: 'mirror', [checksumsVariable]: '' });
  for (const method of ['log', 'error'] as const) jest.spyOn(console, method).mockImplementation(() => {});
});
afterEach(() => {
  process.chdir(start);
  rmSync(root, { recursive: true });
});

describe.each([
  ['terraform', registries.Terraform],
  ['tofu', registries.OpenTofu],
])('with %s', (program, registry) => {
  const withProgram = testUnless(missing(program));
  beforeEach(() => {
    process.env['TERRAFORM_BINARY_NAME'] = program;
  });

  withProgram('a stack gets the checksums of its providers, and another package is refused', async () => {
    expect(missingChecksums(root)).toContain('The project has no providers.lock.hcl');
    await lockCommand({ platform });
    expect(missingChecksums(root)).toBeUndefined();
    synthesize();
    const hashes = platform.map(() => expect.stringMatching(/^h1:/));
    expect(readLocks(lockFile)).toEqual([{ address: `${registry}/hashicorp/aws`, version: providers.aws, hashes }]);
    await init();

    writeMirror('second');
    await expect(init()).rejects.toThrow('A provider differs from its checksums in providers.lock.hcl');
    process.env[checksumsVariable] = 'off';
    await init();
  });

  withProgram('a platform that the mirror lacks leaves the file as it is', async () => {
    writeFileSync(checksumsFile, '# before');
    await expect(lockCommand({ platform: ['openbsd_arm'] })).rejects.toThrow(/openbsd_arm.*Nothing was written/s);
    await expect(lockCommand({})).rejects.toThrow(
      new RegExp(`^The mirror 'mirror' lacks aws .*, or run: npx strongroom providers lock --platform ${here}$`, 's'),
    );
    expect(readFileSync(checksumsFile, 'utf8')).toBe('# before');
  });
});

testUnless(missing('terraform'))('checksums of other versions are not used, and cause a warning', async () => {
  await lockCommand({ platform });
  writeFileSync(checksumsFile, readFileSync(checksumsFile, 'utf8').replaceAll(providers.aws, '5.0.0'));
  synthesize('5.0.0');
  expect(readLocks(lockFile)[0]!.hashes).toHaveLength(2);
  expect(missingChecksums(root)).toContain(`providers.lock.hcl lacks aws ${providers.aws}, so`);
  synthesize();
  expect(readLocks(lockFile)).toMatchObject([{ version: providers.aws, hashes: [] }]);
  await init();
});

testUnless(missing('terraform') || missing('tofu'))('the file keeps the checksums of both programs', async () => {
  for (const program of ['terraform', 'tofu']) {
    process.env['TERRAFORM_BINARY_NAME'] = program;
    await lockCommand({ platform });
  }
  expect(readLocks(checksumsFile)).toHaveLength(2 * Object.keys(providers).length);
});

testUnless(missing('tofu'))('OpenTofu is recognized under the name terraform', async () => {
  symlinkSync(findProgram('tofu'), 'terraform');
  Object.assign(process.env, { PATH: `${root}:${process.env['PATH']}`, TERRAFORM_BINARY_NAME: '' });
  expect(terraformProgram()).toMatchObject({ command: 'terraform', product: 'OpenTofu' });
  synthesize();
  await init();
  expect(readLocks(lockFile)).toMatchObject([{ address: 'registry.opentofu.org/hashicorp/aws' }]);
});

test('a program that does not exist is refused by the name of its variable', async () => {
  process.env['TERRAFORM_BINARY_NAME'] = 'tofu-9';
  await expect(terraformVersion()).rejects.toThrow(/^TERRAFORM_BINARY_NAME: 'tofu-9' is not a program.*opentofu\.org/);
});

test('the manual names the oldest version that commands accept', async () => {
  const git = spawnSync('git', ['grep', '-ohE', '(Terraform|OpenTofu) [0-9.]+ or newer', '--', 'README.md', 'docs'], {
    cwd: join(__dirname, '../../..'),
    encoding: 'utf8',
  });
  const [oldest = '', ...others] = new Set(git.stdout.match(/\d+\.\d+/g));
  expect(others).toEqual([]);
  const withVersion = (version: string) => {
    writeFileSync(version, `#!/bin/sh\necho Terraform v${version}\n`, { mode: 0o755 });
    process.env['TERRAFORM_BINARY_NAME'] = `./${version}`;
    return terraformVersion();
  };
  const before = oldest.replace(/\d+$/, (minor) => String(Number(minor) - 1));
  await expect(withVersion(`${oldest}.0`)).resolves.toBe(`${oldest}.0`);
  await expect(withVersion(`${before}.9`)).rejects.toThrow(`is too old. Install ${oldest} or newer`);
});
