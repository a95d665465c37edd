import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VaultClient } from '../../toolkit/clients/vault';
import { startVault } from '../../toolkit/dev/servers/vault';

/** Why {@link startDevVault} cannot work here. */
export const withoutVault = spawnSync('vault', ['-help']).error && 'vault is not on PATH';

export type DevVault = Awaited<ReturnType<typeof startDevVault>>;

/** Starts a Vault that keeps its data in memory. */
export async function startDevVault() {
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  const server = await startVault('vault', folder, { PATH: process.env['PATH'], HOME: folder });
  const { root, rootToken: token } = server;
  return {
    root,
    /** Log a command or Terraform in as root. */
    variables: { VAULT_ADDR: root.address, VAULT_TOKEN: token },
    /** Deleted with the server. */
    folder,
    /** Returns a client with these policies, and no others. */
    holding: async (...policies: readonly string[]) => {
      const { auth } = await root.expect('POST', 'auth/token/create', { body: { policies, no_default_policy: true } });
      return new VaultClient(root.address, undefined, auth.client_token);
    },
    stop: async () => {
      await server.stop();
      rmSync(folder, { recursive: true });
    },
  };
}
