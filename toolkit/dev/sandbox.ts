import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { localPasswords, type StandIns } from '../../constructs/vault/internal/kinds/local';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { Terraform } from '../clients/terraform';
import { encodedPath, VaultClient } from '../clients/vault';
import type { Variables } from '../identity';
import { machineVariables, setting } from '../machine';
import { connectionsOf } from './local/connections';
import { type LocalStacks, localStacks } from './local/local-stacks';
import { installProvider, type Programs, shareProvider } from './programs';
import { Databases } from './servers/databases';
import { startAnswering } from './servers/loopback';
import { deleteFolder, temporaryFolder } from './servers/temporary-folder';
import { type MemoryVault, startVault } from './servers/vault';

/** Stacks that are ready for their apply. */
export type Prepared = LocalStacks & Pick<StandIns, 'databases'>;

/** A throw-away Vault with its databases, and a Terraform that reaches only this Vault. */
export class Sandbox {
  private readonly databases: Databases;
  private readonly publicKey = String(
    generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export({ type: 'spki', format: 'pem' }),
  ).trim();

  private constructor(
    readonly programs: Programs,
    readonly folder: string,
    readonly vault: MemoryVault,
    private readonly deadEnd: string,
  ) {
    this.databases = new Databases(folder);
  }

  /** Starts a sandbox for `work`, and deletes it afterwards. */
  static async run<T>(programs: Programs, work: (sandbox: Sandbox) => Promise<T>): Promise<T> {
    const folder = temporaryFolder('dev');
    mkdirSync(join(folder, 'home'));
    const deadEnd = await startAnswering(403, 'strongroom dev reaches nothing real.');
    const starting = startVault(programs.vault, folder, isolatedVariables(folder, deadEnd.url));
    const installing = installProvider(programs, join(folder, 'provider'));
    let sandbox: Sandbox | undefined;
    try {
      const [vault] = await Promise.all([starting, installing]);
      // A tenant can have this path.
      await vault.root.expect('DELETE', 'sys/mounts/secret', { seconds: 60 });
      sandbox = new Sandbox(programs, folder, vault, deadEnd.url);
      return await work(sandbox);
    } finally {
      await Promise.allSettled([starting.then((vault) => vault.stop()), installing, sandbox?.databases.stop()]);
      deadEnd.stop();
      deleteFolder(folder);
    }
  }

  /** Writes the local form of an environment's stacks, and provides what they expect. States of an earlier call stay. */
  async prepare(stacks: readonly SynthesizedStack[], added: StandIns['added'] = new Set()): Promise<Prepared> {
    const { deadEnd, publicKey, folder } = this;
    const { root } = this.vault;
    const databases = await this.databases.provide(stacks.flatMap(connectionsOf));
    const local = localStacks(stacks, { deadEnd, publicKey, databases, added, address: root.address, folder });
    for (const stack of local.stacks) this.write(stack);
    for (const { path, type } of local.expectedMounts) {
      const endpoint = encodedPath(`sys/${path.startsWith('auth/') ? '' : 'mounts/'}${path}`);
      if ((await root.call('GET', endpoint)).status !== 200) await root.expect('POST', endpoint, { body: { type } });
    }
    return { ...local, databases };
  }

  /** Writes a local stack into its folder. */
  write({ directory, json }: SynthesizedStack): void {
    if (mkdirSync(directory, { recursive: true })) shareProvider(join(this.folder, 'provider'), directory);
    writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify(json, null, 2));
  }

  client(token: string): VaultClient {
    return new VaultClient(this.vault.root.address, undefined, token);
  }

  terraform(token: string): Terraform {
    const passwords = Object.values(localPasswords).map((name) => [`TF_VAR_${name}`, this.databases.firstPassword]);
    const variables = {
      // Removes what Terraform would inherit.
      ...Object.fromEntries(Object.keys(machineVariables()).map((name) => [name, undefined])),
      ...isolatedVariables(this.folder, this.deadEnd),
      ...Object.fromEntries(passwords),
      TERRAFORM_BINARY_NAME: this.programs.terraform,
      VAULT_TOKEN: token,
    };
    return new Terraform(variables, this.folder);
  }
}

/** The environment of Vault and Terraform. The proxy is a second barrier: it refuses HTTP to every host but loopback. */
function isolatedVariables(folder: string, deadEnd: string): Variables {
  return {
    PATH: setting('PATH'),
    HOME: join(folder, 'home'),
    AWS_EC2_METADATA_DISABLED: 'true',
    HTTP_PROXY: deadEnd,
    HTTPS_PROXY: deadEnd,
  };
}
