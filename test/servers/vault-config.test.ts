import { synthesizeAll } from '../all-stacks';
import { interpolate, localConfig, type Place, readVault } from './vault-config';

const vault = readVault(synthesizeAll().stacks.find(({ name }) => name === 'local-vault-server')!, 'arn:key');

const node = (ordinal: number): Place => ({
  name: `vault-${ordinal}`,
  apiPort: 8200 + 10 * ordinal,
  clusterPort: 8201 + 10 * ordinal,
  dataFolder: `/run/vault-${ordinal}/data`,
  tlsFolder: '/run/tls',
});

test('what only a pod has is replaced by addresses and folders of this machine', () => {
  const config = localConfig(vault, node(2), [0, 1, 2].map(node));
  expect(config).toMatch(/ address = "127.0.0.1:8220".*cluster_address = "127.0.0.1:8221"/s);
  for (const value of ['/run/tls/tls.crt', '/run/vault-2/data', 'https://127.0.0.1:8210', 'arn:key']) {
    expect(config).toContain(`"${value}"`);
  }
});

test.each([
  ['a peer that is not there', 'vault-7.vault-internal'],
  ['an address that is not known', '[::]:9000'],
  ['a folder that is not mounted', '/vault/elsewhere'],
])('%s is refused', (_, left) => {
  const strange = { ...vault, config: vault.config.replace('[::]:8200', left) };
  expect(() => localConfig(strange, node(0), [0, 1, 2].map(node))).toThrow(/still has .*, which only a pod has/);
});

test('the names are those of the certificate that is no CA', () => {
  expect(vault.certificate.dnsNames).toContain('vault.vault.svc');
});

test('escapes of Terraform are undone, and only references are resolved', () => {
  const text = 'policy = "$${identity} %%{if} ${data.x}"';
  expect(interpolate(text, (reference) => `<${reference}>`)).toBe('policy = "${identity} %{if} <data.x>"');
});
