import { readFileSync, writeFileSync } from 'node:fs';
import type { VaultClient } from '../../toolkit/clients/vault';
import { poll } from '../../toolkit/poll';

/** A Vault process that can reload its configuration. */
export interface Reloadable {
  readonly configFile: string;
  /** Has no token. */
  readonly client: VaultClient;
  signal(signal: NodeJS.Signals): void;
}

/** While `work` runs, holders of recovery shares can generate a root token without a login. Vault 2 requires one by default. */
export async function withoutLogin<T>(server: Reloadable, work: () => Promise<T>): Promise<T> {
  const status = async () => (await server.client.call('GET', 'sys/generate-root/attempt')).status;
  const [config, before] = [readFileSync(server.configFile, 'utf8'), await status()];
  const reload = async (text: string, expected: number) => {
    writeFileSync(server.configFile, text);
    server.signal('SIGHUP');
    const result = await poll(async () => ((await status()) === expected ? {} : `it is not ${expected}`), 30, 0.05);
    if (typeof result === 'string') throw new Error(`The status of sys/generate-root/attempt: ${result}`);
  };
  await reload(`${config}\nenable_unauthenticated_access = ["generate-root"]\n`, 200);
  try {
    return await work();
  } finally {
    await reload(config, before);
  }
}
