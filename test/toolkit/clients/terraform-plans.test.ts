// Real Terraform, OpenTofu, Vault and its provider.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { providers } from '../../../config/versions';
import { lockFileName, locksText, readLocks } from '../../../synth/lock-file';
import { checksumsVariable } from '../../../synth/provider-checksums';
import { registries } from '../../../synth/terraform-program';
import { Terraform } from '../../../toolkit/clients/terraform';
import { SECRET } from '../../cli/run-program';
import { restoreAfterEach, testUnless } from '../../conditions';
import { type DevVault, startDevVault } from '../../servers/dev-vault';

restoreAfterEach();

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const provider = `hashicorp/vault/${providers.vault}`;
const source = resolve(process.env['STRONGROOM_PROVIDER_MIRROR'] ?? folder, registries.Terraform, provider);
const missing = (program: string) =>
  (!existsSync(source) && `STRONGROOM_PROVIDER_MIRROR has no unpacked ${provider}`) ||
  [program, 'vault'].flatMap((one) => (spawnSync(one, ['-help']).error ? `${one} is not on PATH` : []))[0];
let vault: DevVault | undefined;

afterAll(async () => {
  await vault?.stop();
  rmSync(folder, { recursive: true });
});

for (const [program, registry] of [
  ['terraform', registries.Terraform],
  ['tofu', registries.OpenTofu],
] as const) {
  testUnless(missing(program))(`${program} applies a saved plan with a secret, whatever init has added`, async () => {
    vault ??= await startDevVault();
    await vault.root.expect('POST', 'secret/data/given', { body: { data: { a: 'b' } } });
    const stack = { name: program, directory: join(folder, program) };
    const mirrored = join(stack.directory, 'mirror', registry, provider);
    mkdirSync(mirrored, { recursive: true });
    spawnSync('cp', ['-RPs', `${source}/.`, mirrored]);
    const mirror = { STRONGROOM_PROVIDER_MIRROR: join(stack.directory, 'mirror'), [checksumsVariable]: 'off' };
    Object.assign(process.env, mirror, { TERRAFORM_BINARY_NAME: program });
    const written = { mount: 'secret', name: program, data_json_wo: `\${jsonencode({ password = var.password })}` };
    const configuration = {
      terraform: { required_providers: { vault: { source: 'hashicorp/vault', version: providers.vault } } },
      provider: { vault: { address: vault.root.address } },
      variable: { password: { ephemeral: true, default: null } },
      ephemeral: { vault_kv_secret_v2: { given: { mount: 'secret', name: 'given' } } },
      resource: { vault_kv_secret_v2: { written: { ...written, data_json_wo_version: 1 } } },
    };
    writeFileSync(join(stack.directory, 'cdk.tf.json'), JSON.stringify(configuration));
    const terraform = new Terraform({ ...vault.variables, TF_VAR_password: SECRET }, folder);
    await terraform.init(stack);
    const [plan, saved] = await terraform.withPlan(stack, async (one, file) => [one, readFileSync(file)] as const);
    expect(plan).toMatchObject({ applyable: true, resource_changes: [{ address: 'vault_kv_secret_v2.written' }] });

    // After a download, init also writes the checksums of the archives. From the plugin cache, it does not.
    const file = join(stack.directory, lockFileName);
    const downloaded = readLocks(file).map((lock) => ({ ...lock, hashes: [...lock.hashes, `zh:${'0'.repeat(64)}`] }));
    writeFileSync(file, locksText(downloaded));
    await terraform.withPlan(stack, () => terraform.applyPlanned(stack), saved);
    expect((await vault.root.expect('GET', `secret/data/${program}`)).data.data).toEqual({ password: SECRET });
    expect(readFileSync(join(stack.directory, 'terraform.tfstate'), 'utf8')).not.toContain(SECRET);
    expect(await terraform.withPlan(stack, async ({ applyable }) => applyable)).toBe(false);

    const loggedOut = new Terraform({ HOME: folder }, folder);
    await expect(loggedOut.plan(stack)).rejects.toThrow(/no vault token.*The login to Vault is missing/s);
  });
}
