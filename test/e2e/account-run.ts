import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Eks } from '../../region/eks';
import { environmentNamed, synthesize } from '../../synth/synthesize';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { Terraform } from '../../toolkit/clients/terraform';
import type { VaultClient } from '../../toolkit/clients/vault';
import type { MissingTool, Tool } from '../../toolkit/toolchain/tool';
import { Authority } from '../servers/authority';
import { awsVariables, type Moto, s3ControlVariables } from '../servers/moto';
import { type AuditDevice, auditDevices } from '../servers/vault-config';
import type { VaultNodes } from '../servers/vault-nodes';
import { missingFor } from './missing';
import { Skip } from './results';
import { runFolder } from './run-folder';
import { VaultRun } from './vault-run';

/** The environment `local` in an emulated AWS account, with Vault as processes. It needs no Terraform provider but the one for AWS. */
export class AccountRun extends VaultRun {
  readonly folder = runFolder;
  readonly logFolder = join(runFolder, 'logs');
  readonly tlsFolder = join(runFolder, 'tls');
  private readonly synthesis = synthesize({ environment: 'local', outdir: join(runFolder, 'cdktf.out') });
  readonly environment = environmentNamed(this.synthesis.environments, 'local');
  readonly stacks = this.synthesis.stacks;
  readonly tools = new Map<string, Tool | MissingTool>();
  readonly applied = new Set<SynthesizedStack>();
  aws?: Moto;
  eks?: Eks;
  vault?: VaultNodes;
  /** Armored private keys of the holders of recovery shares. */
  privateKeys: ReadonlyMap<string, string> = new Map();

  static async create(): Promise<AccountRun> {
    return new AccountRun(new Authority(join(runFolder, 'authority')));
  }

  private constructor(readonly authority: Authority) {
    super();
    this.synthesis.write();
    mkdirSync(this.logFolder, { recursive: true, mode: 0o700 });
  }

  /** @throws Skip with the sentence that says how to install it. */
  tool(name: string): Tool {
    const tool = this.tools.get(name);
    if (!tool || 'sentence' in tool) throw new Skip(tool?.sentence ?? `${name} was not looked for`);
    return tool;
  }

  /** Stacks of which Terraform needs no provider but the one for AWS. */
  get awsStacks(): readonly SynthesizedStack[] {
    return this.stacks.filter(({ requiredProviders }) => requiredProviders.every(({ type }) => type === 'aws'));
  }

  /** @throws Skip if this machine has no Terraform, no provider for AWS, or no emulated account. */
  async terraform(): Promise<Terraform> {
    this.tool('terraform');
    if (!this.aws || !this.eks) throw new Skip('AWS is not emulated');
    const missing = await missingFor(this.stack('network'), join(this.folder, 'providers'));
    if (missing) throw new Skip(missing);
    const aws = { ...awsVariables(this.aws.url), ...s3ControlVariables(this.aws.url) };
    return new Terraform({ ...aws, AWS_ENDPOINT_URL_EKS: this.eks.url }, this.logFolder);
  }

  /** @throws Skip if no Vault runs. */
  get nodes(): VaultNodes {
    if (!this.vault) throw new Skip('no Vault runs');
    return this.vault;
  }

  async connect(token: string): Promise<VaultClient> {
    return this.nodes.leaderAs(token);
  }

  get auditDevices(): readonly AuditDevice[] {
    return auditDevices(this.stack('vault'));
  }

  async auditLog({ options }: AuditDevice): Promise<string> {
    return readFileSync((await this.nodes.leader()).auditLog(options.file_path), 'utf8');
  }

  async stop(): Promise<void> {
    await this.vault?.stop();
    await this.eks?.stop();
    await this.aws?.stop();
  }
}
