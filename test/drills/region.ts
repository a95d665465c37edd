import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { KMSClient } from '@aws-sdk/client-kms';
import { S3Client } from '@aws-sdk/client-s3';
import type { Environment } from '../../config/environment';
import { findVault } from '../../region/tools';
import { environmentNamed } from '../../synth/synthesize';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { VaultClient } from '../../toolkit/clients/vault';
import type { Tool } from '../../toolkit/toolchain/tool';
import { awsAccess } from '../context';
import { Skip } from '../e2e/results';
import { HOME } from '../home';
import { Authority } from '../servers/authority';
import { awsVariables } from '../servers/moto';
import { auditDevices, readVault } from '../servers/vault-config';
import { VaultNodes } from '../servers/vault-nodes';
import { Gate } from './gate';
import { RegionPods } from './region-pods';
import { typeCommands } from './type-commands';
import type { World } from './world';

/** Vault of an environment, in a region that can be lost. */
export class Region {
  nodes!: VaultNodes;
  /** The same, for whoever types `kubectl`. */
  pods!: RegionPods;
  private authority!: Authority;

  /**
   * Starts nothing yet.
   *
   * @throws Skip if this machine has no Vault.
   */
  static async of(world: World, names: readonly string[]): Promise<readonly Region[]> {
    const vault = await findVault();
    if ('sentence' in vault) throw new Skip(vault.sentence);
    const port = Number(new URL(world.aws.url).port);
    return Promise.all(
      names.map(async (name) => {
        const environment = environmentNamed(world.synthesis.environments, name);
        return new Region(world, environment, world.stacksOf(name), await Gate.to(port), vault);
      }),
    );
  }

  private constructor(
    private readonly world: World,
    readonly environment: Environment,
    private readonly stacks: readonly SynthesizedStack[],
    /** The only way from the region to AWS. */
    private readonly aws: Gate,
    private readonly vault: Tool,
  ) {}

  get kms(): KMSClient {
    return new KMSClient(awsAccess(this.environment));
  }

  get s3(): S3Client {
    return new S3Client(awsAccess(this.environment));
  }

  /** @param part Name without the environment. */
  stack(part: string): SynthesizedStack {
    return this.stacks.find((stack) => stack.part === part)!;
  }

  /** The stacks whose resources are inside Vault. */
  get inside(): readonly SynthesizedStack[] {
    return this.stacks.filter(({ part }) => part === 'vault' || part.startsWith('tenant-'));
  }

  /** @param keyArn Unseal key. */
  async start(keyArn: string): Promise<void> {
    const { name, region } = this.environment;
    const release = readVault(this.stack('vault-server'), keyArn);
    const folder = join(this.world.folder, 'regions', name);
    const [tlsFolder, logFolder] = [join(folder, 'tls'), join(this.world.logFolder, name)];
    mkdirSync(logFolder, { recursive: true, mode: 0o700 });
    this.authority = new Authority(join(folder, 'authority'));
    this.authority.names = release.certificate;
    this.authority.issue(tlsFolder);
    this.nodes = await VaultNodes.start({
      ...{ vault: this.vault, release, tlsFolder, logFolder, folder: join(folder, 'vault') },
      ...{ region, aws: this.aws.url },
    });
    this.pods = new RegionPods(this.nodes);
  }

  /** Initializes Vault as the ceremony does, with its audit devices. @returns the root token. */
  async initialize(): Promise<string> {
    const body = { recovery_shares: 5, recovery_threshold: 3 };
    const { root_token: root } = await this.nodes.all[0]!.client.expect('PUT', 'sys/init', { body, seconds: 30 });
    await Promise.all(this.nodes.all.map((node) => node.untilUnsealed()));
    const vault = await this.client(root);
    for (const { path, ...device } of auditDevices(this.stack('vault'))) {
      await vault.expect('POST', `sys/audit/${path}`, { body: device });
    }
    for (const { config } of this.stack('vault').resources('vault_raft_autopilot')) {
      await vault.expect('POST', 'sys/storage/raft/autopilot/configuration', { body: config });
    }
    await this.nodes.untilOneMayFail(root);
    return root;
  }

  /** The leader. */
  client(token: string): Promise<VaultClient> {
    return this.nodes.leaderAs(token);
  }

  /**
   * Runs lines of a runbook where an operator of this region would.
   *
   * @param typed On standard input.
   * @throws Error with what was said last, where one of them fails.
   */
  async run(lines: string, variables: Readonly<Record<string, string>>, typed = ''): Promise<string> {
    const environment = {
      ...{ PATH: process.env['PATH'], HOME, NO_COLOR: '1' },
      ...awsVariables(this.aws.url),
      CDKTF_OUTDIR: join(this.world.folder, 'regions', 'cli.out'),
      VAULT_ADDR: this.nodes.all[0]!.address,
      VAULT_CACERT: this.authority.file,
      ...variables,
    };
    const script = `vault() { command '${this.vault.command.join("' '")}' "$@"; }\n${lines}`;
    return typeCommands(script, environment, typed).catch(({ message }: Error) => {
      throw new Error(`The runbook, in ${this.environment.name}: ${message}`);
    });
  }

  /** All machines at once, and every way to AWS in it. */
  async lose(): Promise<void> {
    this.aws.close();
    await Promise.all(this.nodes.all.map((node) => node.kill()));
  }

  /** AWS is there again; machines and what they stored are as they were lost. */
  async comeBack(): Promise<void> {
    await this.aws.open();
  }

  async stop(): Promise<void> {
    await this.nodes?.stop();
    this.aws.close();
  }
}
