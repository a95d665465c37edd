import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import { vaultProvider } from '../../stacks/vault-provider';
import { loadEnvironments } from '../example/project';

test.each([
  ['prod', 'https://vault.prod.strongroom.example:8200'],
  ['dev', 'https://vault-active.vault.svc:8200'],
])('in %s, the default address of Vault is %s', (name, address) => {
  const stack = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');
  vaultProvider(stack, loadEnvironments().find((environment) => environment.name === name)!);
  const { provider, variable } = JSON.parse(Testing.synth(stack));
  expect(provider.vault).toEqual([{ address: '${var.vault_address}' }]);
  expect(variable.vault_address.default).toBe(address);
});
