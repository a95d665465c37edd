import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readAutopilot } from '../../toolkit/clients/autopilot';
import type { Child } from '../../toolkit/clients/process';
import { VaultClient } from '../../toolkit/clients/vault';
import type { RaftNode } from '../../toolkit/operate/roll/rolling-restart';
import { poll } from '../../toolkit/poll';
import type { Tool } from '../../toolkit/toolchain/tool';
import { awsVariables } from './moto';
import { freePort } from './port';
import { localConfig, type Place, type VaultRelease } from './vault-config';
import { spawnVault } from './vault-process';

export interface VaultNodesProps {
  readonly vault: Tool;
  readonly release: VaultRelease;
  /** Gets a folder for each node, with its data, audit log and configuration. */
  readonly folder: string;
  readonly logFolder: string;
  /** Folder with `ca.crt`, `tls.crt` and `tls.key`. */
  readonly tlsFolder: string;
  readonly region: string;
  /** URL of KMS, and of all else that Vault calls in AWS. */
  readonly aws: string;
}

/** Vault nodes as processes, with the configuration that their pods would have. */
export class VaultNodes {
  private constructor(readonly all: readonly VaultNode[]) {}

  static async start(props: VaultNodesProps): Promise<VaultNodes> {
    const places: Place[] = [];
    for (let ordinal = 0; ordinal < props.release.nodes; ordinal++) {
      const name = `vault-${ordinal}`;
      const [apiPort, clusterPort] = [await freePort(), await freePort()];
      const dataFolder = join(props.folder, name, 'data');
      places.push({ name, apiPort, clusterPort, dataFolder, tlsFolder: props.tlsFolder });
    }
    const nodes = new VaultNodes(
      places.map((place) => new VaultNode(place, props, localConfig(props.release, place, places))),
    );
    await Promise.all(nodes.all.map((node) => node.start()));
    return nodes;
  }

  /** Sets the configuration with which each node starts from now on. */
  configure(release: VaultRelease): void {
    const places = this.all.map(({ place }) => place);
    for (const node of this.all) node.config = localConfig(release, node.place, places);
  }

  /** @throws Error if no node is the leader in time. */
  async leader(seconds = 30): Promise<VaultNode> {
    const active = async () => {
      for (const node of this.all) if ((await node.health()) === 'active') return node;
      return 'none';
    };
    const leader = await poll(active, seconds, 0.05);
    if (typeof leader !== 'string') return leader;
    throw new Error(`No node leads after ${seconds} s: ${(await this.describe()).join(', ')}`);
  }

  async leaderAs(token: string): Promise<VaultClient> {
    return (await this.leader()).as(token);
  }

  /** Waits until every node can vote. A new node can vote when it has been healthy for ten seconds. */
  async untilOneMayFail(token: string, seconds = 60): Promise<void> {
    const tolerant = async () => ((await readAutopilot(await this.leaderAs(token))).failureTolerance > 0 ? {} : 'no');
    if (typeof (await poll(tolerant, seconds)) !== 'string') return;
    throw new Error(`The cluster cannot lose a node after ${seconds} s: ${(await this.describe()).join(', ')}`);
  }

  /** The nodes as `strongroom roll` handles them. A node counts as current after its restart. */
  toRoll(token: string): readonly RaftNode[] {
    return this.all.map((node) => {
      let restarted = false;
      return {
        name: node.name,
        isCurrent: async () => restarted,
        client: async () => node.as(token),
        restart: async () => {
          await node.stop();
          await node.start();
          restarted = true;
        },
      };
    });
  }

  async describe(): Promise<readonly string[]> {
    return Promise.all(this.all.map(async (node) => `${node.name} ${await node.health()}`));
  }

  async stop(): Promise<void> {
    await Promise.all(this.all.map((node) => node.stop()));
  }
}

export type Health = 'active' | 'standby' | 'uninitialized' | 'sealed' | 'down';

/** @see https://developer.hashicorp.com/vault/api-docs/system/health */
const healthByStatus: Readonly<Record<number, Health>> = {
  200: 'active',
  429: 'standby',
  501: 'uninitialized',
  503: 'sealed',
};

export class VaultNode {
  readonly name: string;
  readonly port: number;
  readonly address: string;
  readonly client: VaultClient;
  readonly configFile: string;
  private readonly folder: string;
  private readonly ca: string;
  private child?: Child;

  constructor(
    readonly place: Place,
    private readonly props: VaultNodesProps,
    public config: string,
  ) {
    this.name = place.name;
    this.port = place.apiPort;
    this.address = `https://127.0.0.1:${place.apiPort}`;
    this.folder = join(props.folder, place.name);
    this.configFile = join(this.folder, 'vault.hcl');
    this.ca = readFileSync(join(place.tlsFolder, 'ca.crt'), 'utf8');
    this.client = this.as();
  }

  /** A client of this node. @param token @default - none */
  as(token?: string): VaultClient {
    return new VaultClient(this.address, this.ca, token);
  }

  /** Starts the process, and waits until it answers, sealed or not. */
  async start(): Promise<void> {
    const { vault, region, aws } = this.props;
    for (const folder of [this.place.dataFolder, join(this.folder, 'audit')]) {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
    }
    writeFileSync(this.configFile, this.config);
    this.child = spawnVault([`-config=${this.configFile}`], {
      name: this.name,
      tool: vault,
      folder: this.folder,
      env: {
        ...awsVariables(aws),
        AWS_REGION: region,
        AWS_KMS_ENDPOINT: aws,
        // For databases and identity providers.
        SSL_CERT_FILE: join(this.place.tlsFolder, 'ca.crt'),
        VAULT_RAFT_NODE_ID: this.name,
        VAULT_API_ADDR: this.address,
        VAULT_CLUSTER_ADDR: `https://127.0.0.1:${this.place.clusterPort}`,
        VAULT_LOG_LEVEL: 'info',
      },
      logFile: this.auditLog('stdout'),
    });
    await this.child.untilReady(async () => (await this.health()) !== 'down');
  }

  /** File of an audit device with this `file_path`. */
  auditLog(filePath: string): string {
    return filePath === 'stdout' ? join(this.props.logFolder, `${this.name}.log`) : join(this.folder, filePath);
  }

  async health(): Promise<Health> {
    const { status } = await this.client.call('GET', 'sys/health').catch(() => ({ status: 0 }));
    return healthByStatus[status] ?? 'down';
  }

  /** @throws Error if it is still sealed after `seconds`. */
  async untilUnsealed(seconds = 30): Promise<void> {
    await this.child?.untilReady(async () => ['active', 'standby'].includes(await this.health()), seconds);
  }

  async stop(): Promise<void> {
    await this.child?.stop();
  }

  async kill(): Promise<void> {
    await this.child?.kill();
  }

  /** SIGHUP makes it reload its certificate, and reopen its audit logs. */
  signal(signal: NodeJS.Signals): void {
    this.child?.signal(signal);
  }

  /** Deletes its data. Stop it first. */
  loseData(): void {
    rmSync(this.place.dataFolder, { recursive: true });
    mkdirSync(this.place.dataFolder, { mode: 0o700 });
  }
}
