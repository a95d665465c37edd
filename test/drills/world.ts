import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CreateAliasCommand, CreateKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import type { Environment } from '../../config/environment';
import { findMoto, findVault } from '../../region/tools';
import { unsealKeyAlias } from '../../stacks/names';
import { environmentNamed, synthesize } from '../../synth/synthesize';
import type { Synthesis } from '../../synth/synthesize-app';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { VaultClient } from '../../toolkit/clients/vault';
import { clusterHealth, type RaftNode } from '../../toolkit/operate/roll/rolling-restart';
import type { MissingTool, Tool } from '../../toolkit/toolchain/tool';
import { awsAccess } from '../context';
import { type Say, Skip } from '../e2e/results';
import { Authority } from '../servers/authority';
import { Moto, useAws } from '../servers/moto';
import { type AuditDevice, auditDevices, readVault } from '../servers/vault-config';
import { type VaultNode, VaultNodes } from '../servers/vault-nodes';
import { Gate } from './gate';
import { until } from './until';

/** A mount of type kv, version 1, for numbered values. */
export const MOUNT = 'drills';

/** Three Vault nodes of the environment `local`, and the KMS that unseals them. */
export class World {
  /** Stacks of all environments. */
  readonly synthesis: Synthesis;
  readonly environment: Environment;
  /** Stacks of `local`. */
  readonly stacks: readonly SynthesizedStack[];
  readonly tlsFolder: string;
  nodes!: VaultNodes;
  authority!: Authority;
  /** Between Vault and AWS. */
  kms!: Gate;
  aws!: Moto;
  rootToken!: string;
  recoveryShares!: readonly string[];
  private version = '';
  private keyArn = '';

  /**
   * @param given The Vault to start. @default - the one of the end-to-end run
   * @throws Skip if this machine has no Vault, or no moto.
   */
  static async start(folder: string, say: Say, given?: Tool): Promise<World> {
    const [vault, moto] = [given ?? had(await findVault()), had(await findMoto(say))];
    const world = new World(folder);
    try {
      say('an account with a key');
      world.aws = await Moto.start(moto, world.environment.account, join(world.logFolder, 'moto.log'));
      useAws(world.aws.url);
      world.kms = await Gate.to(Number(new URL(world.aws.url).port));
      world.keyArn = await world.createKey();
      await world.startNodes(vault);
      say('three nodes');
      await world.initialize();
      return world;
    } catch (error) {
      await world.stop();
      throw error;
    }
  }

  private constructor(readonly folder: string) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(this.logFolder, { recursive: true, mode: 0o700 });
    this.synthesis = synthesize({ outdir: join(folder, 'cdktf.out') });
    this.synthesis.write();
    this.environment = environmentNamed(this.synthesis.environments, 'local');
    this.stacks = this.stacksOf('local');
    this.tlsFolder = join(folder, 'tls');
  }

  stacksOf(environment: string): readonly SynthesizedStack[] {
    return this.synthesis.stacks.filter((stack) => stack.environment.name === environment);
  }

  get logFolder(): string {
    return join(this.folder, 'logs');
  }

  /** For commands: they ask the leader. */
  async variables(): Promise<NodeJS.ProcessEnv> {
    return { VAULT_ADDR: (await this.nodes.leader()).address, VAULT_CACERT: this.authority.file };
  }

  /** @param part Its name without the environment. */
  stack(part: string): SynthesizedStack {
    const stack = this.stacks.find((one) => one.part === part);
    if (!stack) throw new Error(`'${this.environment.name}' has no stack '${part}'.`);
    return stack;
  }

  /** One client for each node. @param token @default - root's */
  clients(token = this.rootToken): readonly VaultClient[] {
    return this.nodes.all.map((node) => node.as(token));
  }

  /** The leader, as the holder of a token. @param token @default - root's */
  async vault(token = this.rootToken): Promise<VaultClient> {
    return this.nodes.leaderAs(token);
  }

  async standbys(): Promise<readonly VaultNode[]> {
    const leader = await this.nodes.leader();
    return this.nodes.all.filter((node) => node !== leader);
  }

  get auditDevices(): readonly AuditDevice[] {
    return auditDevices(this.stack('vault'));
  }

  cluster(token = this.rootToken): { readonly nodes: readonly RaftNode[]; readonly version: string } {
    return { nodes: this.nodes.toRoll(token), version: this.version };
  }

  folderOf(node: VaultNode): string {
    return join(this.folder, 'vault', node.name);
  }

  /**
   * Makes good whatever a drill did to the nodes.
   *
   * @throws Error where the cluster still cannot lose a node after a minute.
   */
  async heal(): Promise<void> {
    useAws(this.aws.url);
    await this.kms.open();
    for (const node of this.nodes.all) node.signal('SIGCONT');
    for (const node of this.nodes.all) {
      if ((await node.health()) !== 'down') continue;
      // A process that hangs still has the lock on its data.
      await node.kill();
      await node.start();
    }
    await Promise.all(this.nodes.all.map((node) => node.untilUnsealed()));
    await this.untilWhole();
  }

  /** @throws Error where the cluster still cannot lose a node. */
  async untilWhole(seconds = 60, token = this.rootToken): Promise<void> {
    await until(() => clusterHealth(this.cluster(token).nodes), seconds);
  }

  /** Gives the nodes the configuration of a stack `vault-server`, and restarts them one by one. */
  async deploy(stack: SynthesizedStack): Promise<void> {
    this.nodes.configure(readVault(stack, this.keyArn));
    for (const node of this.nodes.all) {
      await node.stop();
      await node.start();
      await node.untilUnsealed();
    }
    await this.untilWhole();
  }

  /** Stops a node and removes what it has stored. */
  async loseData(node: VaultNode): Promise<void> {
    await node.kill();
    node.loseData();
  }

  /**
   * Starts nodes that have stored nothing as a new cluster, of which all are members.
   *
   * @returns its root token.
   */
  async initializeAnew(): Promise<string> {
    await Promise.all(this.nodes.all.map((node) => node.start()));
    const { root_token } = await this.initializeFirst();
    await Promise.all(this.nodes.all.map((node) => node.untilUnsealed()));
    await this.untilWhole(60, root_token);
    return root_token;
  }

  async stop(): Promise<void> {
    for (const node of this.nodes?.all ?? []) node.signal('SIGCONT');
    await this.nodes?.stop();
    this.kms?.close();
    await this.aws?.stop();
  }

  /** @returns its ARN. */
  private async createKey(): Promise<string> {
    const kms = new KMSClient(awsAccess(this.environment));
    const { KeyMetadata } = await kms.send(new CreateKeyCommand({ Description: 'Unseals the Vault of the drills' }));
    const AliasName = `alias/${unsealKeyAlias(this.environment.name)}`;
    await kms.send(new CreateAliasCommand({ AliasName, TargetKeyId: KeyMetadata!.KeyId }));
    return KeyMetadata!.Arn!;
  }

  private async startNodes(vault: Tool): Promise<void> {
    const { environment, folder, logFolder, tlsFolder } = this;
    const release = readVault(this.stack('vault-server'), this.keyArn);
    this.authority = new Authority(join(folder, 'authority'));
    this.authority.names = release.certificate;
    this.authority.issue(tlsFolder);
    this.version = vault.version;
    this.nodes = await VaultNodes.start({
      ...{ vault, release, tlsFolder, logFolder, folder: join(folder, 'vault') },
      region: environment.region,
      aws: this.kms.url,
    });
  }

  private async initialize(): Promise<void> {
    const init = await this.initializeFirst();
    this.rootToken = init.root_token;
    this.recoveryShares = init.recovery_keys;
    await Promise.all(this.nodes.all.map((node) => node.untilUnsealed()));
    const vault = await this.vault();
    await vault.expect('POST', `sys/mounts/${MOUNT}`, { body: { type: 'kv', options: { version: '1' } } });
    for (const { config } of this.stack('vault').resources('vault_raft_autopilot')) {
      await vault.expect('POST', 'sys/storage/raft/autopilot/configuration', { body: config });
    }
    for (const { path, ...body } of this.auditDevices) await vault.expect('POST', `sys/audit/${path}`, { body });
    await this.untilWhole();
  }

  private async initializeFirst(): Promise<{ root_token: string; recovery_keys: readonly string[] }> {
    const body = { recovery_shares: 5, recovery_threshold: 3 };
    return this.nodes.all[0]!.client.expect('PUT', 'sys/init', { body, seconds: 30 });
  }
}

/** @throws Skip if this machine lacks the program. */
export function had(tool: Tool | MissingTool): Tool {
  if ('sentence' in tool) throw new Skip(tool.sentence);
  return tool;
}
