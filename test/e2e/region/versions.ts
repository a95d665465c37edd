import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { images } from '../../../config/versions';
import { findTerraform } from '../../../toolkit/toolchain/terraform-tool';
import type { RegionRun } from './region-run';

/** Versions as the servers of the region report them. Tags of images can promise others. */
export async function versions(run: RegionRun): Promise<readonly string[]> {
  const vault = await (await run.connect('')).health();
  const node =
    '--output=jsonpath=Kubernetes {.items[0].status.nodeInfo.kubeletVersion}, {.items[0].status.nodeInfo.containerRuntimeVersion}';
  const terraform = await findTerraform();
  return [
    `Vault ${vault.version}, in place of ${images.vault.tag}`,
    await run.kubectl('get', 'nodes', node),
    `PostgreSQL ${await run.databases.postgres.asOwner('postgres', 'SHOW server_version;')}`,
    ...('version' in terraform ? [`Terraform ${terraform.version}`] : []),
    ...providers(run),
  ];
}

/** Versions that Terraform has installed for the stacks. */
function providers({ stacks }: RegionRun): readonly string[] {
  const files = stacks.map(({ directory }) => join(directory, '.terraform.lock.hcl')).filter(existsSync);
  const locks = files.map((file) => readFileSync(file, 'utf8')).join('\n');
  const found = [...locks.matchAll(/provider "[^"]*\/(\w+)" \{\s+version\s+= "([^"]+)"/g)];
  return [...new Set(found.map(([, name, version]) => `provider ${name} ${version}`))].sort();
}
