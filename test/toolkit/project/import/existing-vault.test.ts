import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importCommand } from '../../../../cli/project/import';
import { synthesize } from '../../../../synth/synthesize';
import { withChangedDraft } from '../../../../toolkit/project/draft';
import { environmentSource } from '../../../../toolkit/project/source-text';
import { emptyFolder, linkPackages, printedBy, runNew } from '../../../cli/new-project';
import { restoreAfterEach, testUnless } from '../../../conditions';
import { hosted } from '../../../existing-platform';
import { startDevVault, withoutVault } from '../../../servers/dev-vault';

restoreAfterEach();

testUnless(withoutVault)('an environment with nothing but an existing Vault adopts its mounts', async () => {
  const [root, before, vault] = [emptyFolder(), process.cwd(), await startDevVault()];
  try {
    await runNew(root);
    linkPackages(root);
    rmSync(join(root, 'addresses.json'));
    writeFileSync(join(root, 'environments/dev.ts'), environmentSource({ ...hosted, name: 'dev' }));
    const policy = 'path "secret/data/wiki/*" { capabilities = ["read"] }';
    await vault.root.expect('PUT', 'sys/policies/acl/admin', { body: { policy }, seconds: 60 });
    const { data } = await vault.root.expect('GET', 'auth/token/lookup-self', { seconds: 60 });
    Object.assign(process.env, { VAULT_ADDR: vault.root.address, VAULT_TOKEN: data.id });
    process.chdir(root);
    expect(await printedBy(() => importCommand('wiki', ['secret'], { secrets: false }))).toContain(
      'wiki adopts 1 mount',
    );
    const { stacks, warnings } = withChangedDraft(root, new Map(), (project) => synthesize({ project }));
    expect(stacks.map(({ part }) => part).sort()).toEqual(['bootstrap', 'tenant-wiki', 'vault']);
    expect(stacks.find(({ part }) => part === 'tenant-wiki')!.json['import']).toContainEqual(
      expect.objectContaining({ id: 'secret' }),
    );
    expect(warnings).toEqual([]);
  } finally {
    process.chdir(before);
    await vault.stop();
    rmSync(root, { recursive: true });
  }
});
