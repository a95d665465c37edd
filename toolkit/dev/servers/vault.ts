import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { send } from '../../clients/http';
import { Child } from '../../clients/process';
import { VaultClient } from '../../clients/vault';
import type { Variables } from '../../identity';
import { onFreePort } from './loopback';

export interface MemoryVault {
  readonly root: VaultClient;
  readonly rootToken: string;
  stop(): Promise<void>;
}

/**
 * Starts a Vault on loopback that keeps its data in memory. It has a KV engine at `secret`.
 *
 * @param folder Its working directory, which gets its log. The log has the root token, so the folder must be private.
 * @param variables Its whole environment.
 */
export function startVault(program: string, folder: string, variables: Variables): Promise<MemoryVault> {
  const rootToken = randomBytes(24).toString('hex');
  const logFile = join(folder, 'vault.log');
  return onFreePort(async (port) => {
    const server = new Child({
      name: 'Vault',
      command: [program, 'server', '-dev', '-dev-no-store-token', `-dev-listen-address=127.0.0.1:${port}`],
      env: { ...variables, VAULT_DEV_ROOT_TOKEN_ID: rootToken },
      cwd: folder,
      logFile,
    });
    const root = new VaultClient(`http://127.0.0.1:${port}`, undefined, rootToken);
    // The log shows that the port is this server's. It mounts `secret` last.
    const isReady = async (): Promise<boolean> =>
      readFileSync(logFile, 'utf8').includes('server started') &&
      (await root.call('GET', 'secret/config')).status === 200;
    await server.untilReady(isReady, 120).catch(async (error) => {
      await server.kill();
      throw error;
    });
    return { root, rootToken, stop: () => server.kill() };
  });
}

export async function hasUi(address: string): Promise<boolean> {
  const page = await send(
    `${address}/ui/`,
    { method: 'GET', seconds: 30, headers: {}, body: undefined, ca: undefined },
    text,
  );
  return !page.includes('UI is not available');
}
