import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { breakGlass } from '../../../policies/break-glass';
import { ciApply } from '../../../policies/ci-apply';
import { ciPlan } from '../../../policies/ci-plan';
import type { CoveredMount } from '../../../policies/mounts';
import { people } from '../../../policies/names';
import { type Method, VaultClient } from '../../../toolkit/clients/vault';
import type { Tool } from '../../../toolkit/toolchain/tool';
import { personaFor } from '../../policies/persona';
import { startRaftVault } from '../../servers/raft-vault';

const personas = { 'ci-plan': ciPlan, 'ci-apply': ciApply, 'break-glass': breakGlass };
export type Persona = keyof typeof personas;

// biome-ignore lint/suspicious/noExplicitAny: every endpoint of Vault has its own shape.
export type Data = Record<string, any>;

/** One Vault node with Raft storage. */
export class VaultServer {
  private readonly tokens = new Map<string, string>();
  private mounts = '';

  constructor(
    readonly address: string,
    root: string,
    readonly stop: () => Promise<void>,
  ) {
    this.tokens.set('root', root);
  }

  /** Returns the data of the answer, or undefined for a path that a read does not find. @throws Error for any other refusal. */
  async call(method: Method, path: string, body?: object, as: Persona | 'root' = 'root'): Promise<Data | undefined> {
    const client = new VaultClient(this.address, undefined, this.token(as));
    for (;;) {
      const answer = await client.call(method, path, { seconds: 120, ...(body && { body }) });
      if (answer.status < 300) return answer.body.auth ?? answer.body.data ?? answer.body;
      if (answer.status === 404 && ['GET', 'LIST'].includes(method)) return undefined;
      if (answer.status !== 429)
        throw new Error(`${method} ${path}: ${answer.status} ${answer.body.errors?.join('; ')}`);
      await sleep(200);
    }
  }

  token(as: Persona | 'root'): string {
    return this.tokens.get(as)!;
  }

  /** Writes the policies that the stack `<env>-vault` has for these mounts. */
  async cover(mounts: readonly CoveredMount[]): Promise<void> {
    if (this.mounts === JSON.stringify(mounts)) return;
    this.mounts = JSON.stringify(mounts);
    for (const [name, make] of Object.entries(personas)) {
      await this.call('PUT', `sys/policies/acl/${name}`, { policy: personaFor(make, mounts).hcl });
      const token = await this.call('POST', 'auth/token/create-orphan', {
        policies: [name],
        no_default_policy: true,
        ttl: '8h',
      });
      this.tokens.set(name, token!['client_token']);
    }
  }
}

/** Starts and unseals a Vault with the lease limits of the product, and the groups of people. */
export async function startVault(tool: Tool, folder: string, variables: NodeJS.ProcessEnv): Promise<VaultServer> {
  const settings = ['default_lease_ttl = "1h"', 'max_lease_ttl = "24h"', 'log_level = "warn"'];
  const { child, client, dataFolder } = await startRaftVault({ tool, folder, env: variables }, settings);
  const { keys, root_token } = await client.expect('PUT', 'sys/init', {
    body: { secret_shares: 1, secret_threshold: 1 },
    seconds: 120,
  });
  await client.expect('PUT', 'sys/unseal', { body: { key: keys[0] }, seconds: 120 });
  await child.untilReady(async () => (await client.health()).state === 'active', 120);
  const vault = new VaultServer(client.address, root_token, async () => {
    await child.kill();
    rmSync(dataFolder, { recursive: true });
  });
  for (const name of people) await vault.call('POST', 'identity/group', { name });
  return vault;
}
