import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { VaultClient } from '../../toolkit/clients/vault';
import { freePort } from './port';
import { spawnVault, type VaultProcessProps } from './vault-process';

export type RaftVault = Awaited<ReturnType<typeof startRaftVault>>;

/** Starts one node with Raft storage and without TLS. It is not initialized. @param settings More lines of HCL. */
export async function startRaftVault(props: VaultProcessProps, settings: readonly string[]) {
  const [dataFolder, configFile] = [join(props.folder, 'data'), join(props.folder, 'vault.hcl')];
  const [api, cluster] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const config = [
    `storage "raft" { path = "${dataFolder}", performance_multiplier = "1" }`,
    `listener "tcp" { address = "${api}", cluster_address = "${cluster}", tls_disable = true }`,
    `api_addr = "http://${api}"`,
    `cluster_addr = "https://${cluster}"`,
    'disable_mlock = true',
    ...settings,
  ];
  mkdirSync(dataFolder, { recursive: true });
  writeFileSync(configFile, `${config.join('\n')}\n`);
  const child = spawnVault([`-config=${configFile}`], props);
  const client = new VaultClient(`http://${api}`);
  await child.untilReady(async () => (await client.health()).state === 'not initialized', 120);
  return { child, client, configFile, dataFolder };
}
