import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { providerMirror } from '../../region/providers';

const folder = mkdtempSync(join(tmpdir(), 'strongroom test '));
afterAll(() => rmSync(folder, { recursive: true }));
const registry = 'registry.terraform.io/hashicorp';

function provider(path: string, name: string): string {
  const file = join(folder, path, `terraform-provider-${name}`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\necho ${name} "$@"\n`, { mode: 0o755 });
  return file;
}

test('the mirror of a region starts providers that are unpacked, and those in archives', () => {
  provider(`machine/${registry}/aws/5.100.0/linux_amd64`, 'aws_v5.100.0_x5');
  mkdirSync(join(folder, 'machine', registry, 'vault'));
  // As `terraform providers mirror` writes it.
  const archive = join(folder, 'machine', registry, 'vault/terraform-provider-vault_5.6.0_linux_amd64.zip');
  execFileSync('python3', ['-m', 'zipfile', '--create', archive, provider('packed', 'vault_v5.6.0')]);
  const mirror = providerMirror(join(folder, 'machine'), folder);
  const run = (path: string) => execFileSync(join(mirror, registry, path), ['-debug'], { encoding: 'utf8' });
  expect(run('aws/5.100.0/linux_amd64/terraform-provider-aws_v5.100.0_x5')).toBe('aws_v5.100.0_x5 -debug\n');
  expect(run('vault/5.6.0/linux_amd64/terraform-provider-vault_v5.6.0')).toBe('vault_v5.6.0 -debug\n');
});
