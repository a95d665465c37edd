import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Terraform } from '../../../toolkit/clients/terraform';
import { installationConfiguration } from '../../../toolkit/clients/terraform-installation';
import { fakeTerraform } from '../../cli/fake-terraform';
import { restoreAfterEach } from '../../conditions';

restoreAfterEach();

const folder = mkdtempSync(join(tmpdir(), 'terraform-'));
const hosts = ['registry.terraform.io'];
const hashicorp = (...names: readonly string[]) =>
  JSON.stringify(names.map((name) => `registry.terraform.io/hashicorp/${name}`));

test('Terraform may install four providers from the registry, and no other', () => {
  expect(installationConfiguration('', hosts)).toBe(`provider_installation {
  direct {
    include = ${hashicorp('aws', 'helm', 'kubernetes', 'vault')}
  }
}
`);
});

test('the configuration for people who run Terraform themselves is the same', () => {
  const text = readFileSync(join(__dirname, '../../../terraform.rc'), 'utf8');
  expect(text.replace(/^#.*\n/gm, '')).toBe(installationConfiguration(''));
});

test('a mirror is the only source of the providers that it has', () => {
  mkdirSync(join(folder, 'registry.terraform.io/hashicorp/aws'), { recursive: true });
  expect(installationConfiguration(folder, hosts)).toBe(`provider_installation {
  filesystem_mirror {
    path = "${folder}"
    include = ${hashicorp('aws')}
  }
  direct {
    include = ${hashicorp('helm', 'kubernetes', 'vault')}
  }
}
`);
});

test('a mirror without providers is refused', () => {
  expect(() => installationConfiguration('/nowhere')).toThrow(
    "STRONGROOM_PROVIDER_MIRROR: '/nowhere' has no folder registry.terraform.io/hashicorp.",
  );
});

test('a mirror of Terraform is refused for OpenTofu, which would not read it', () => {
  mkdirSync(join(folder, 'registry.terraform.io/hashicorp'), { recursive: true });
  expect(() => installationConfiguration(folder, ['registry.opentofu.org'])).toThrow(
    'has no folder registry.opentofu.org/hashicorp. Name a folder that tofu providers mirror wrote.',
  );
});

test('a provider that only the state needs is not installed, and the error names it', async () => {
  const said = 'provider registry.terraform.io/attacker/evil was not\nfound in any of the search locations';
  writeFileSync(join(folder, 'terraform'), `#!/bin/sh\necho '${said}'\nexit 1\n`, { mode: 0o755 });
  const terraform = new Terraform({ PATH: `${folder}:${process.env['PATH']}` }, folder);
  await expect(terraform.init({ name: 'dev-vault', directory: folder })).rejects.toThrow(
    'dev-vault: its state needs the provider registry.terraform.io/attacker/evil, which no stack of this program uses.',
  );
});

test('a folder in which OpenTofu has run is configured again', async () => {
  const directory = mkdtempSync(join(folder, 'stack-'));
  const { calls } = fakeTerraform(directory);
  const terraform = new Terraform({ PATH: directory }, folder);
  await terraform.init({ name: 'dev-seal', directory });
  mkdirSync(join(directory, '.terraform/providers/registry.opentofu.org'), { recursive: true });
  await terraform.init({ name: 'dev-seal', directory });
  expect(calls().map(({ args }) => args.includes('-reconfigure'))).toEqual([false, true]);
});

test('only one stack at a time writes to the plugin cache, also after a failure', async () => {
  process.env['STRONGROOM_PROVIDER_MIRROR'] = '';
  const script = '#!/bin/sh\n[ $1 = init ] || exit\necho start >> inits\nsleep 0.3\necho end >> inits\nexit 1\n';
  writeFileSync(join(folder, 'terraform'), script, { mode: 0o755 });
  const terraform = new Terraform({ PATH: `${folder}:${process.env['PATH']}` }, folder);
  await Promise.allSettled(['dev-seal', 'dev-network'].map((name) => terraform.init({ name, directory: folder })));
  expect(readFileSync(join(folder, 'inits'), 'utf8')).toBe('start\nend\nstart\nend\n');
});
