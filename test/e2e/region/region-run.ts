import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { TenantDatabases } from '../../../region/databases/tenant-databases';
import { Deployment } from '../../../region/deployment';
import { regionFolder } from '../../../region/namespaces';
import { inNetworkOf } from '../../../region/network';
import type { Region } from '../../../region/region';
import { platform } from '../../../stacks/names';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import { Terraform } from '../../../toolkit/clients/terraform';
import type { VaultClient } from '../../../toolkit/clients/vault';
import type { AuditDevice } from '../../servers/vault-config';
import { VaultRun } from '../vault-run';
import { auditLogOf } from './audit-log';

/** The environment `local` in a region on this machine, and what checks need to look at it. */
export class RegionRun extends VaultRun {
  private readonly synthesis = synthesize({ environment: 'local', outdir: join(regionFolder, 'cdktf.out') });
  readonly environment = environmentNamed(this.synthesis.environments, 'local');
  readonly stacks = this.synthesis.stacks;
  /** Its variables are those of commands in the region. */
  readonly deployment = new Deployment(this.environment, this.stacks);

  get region(): Region {
    return this.deployment.region;
  }

  /** @throws Error before the tenants are deployed. */
  get databases(): TenantDatabases {
    const { databases } = this.deployment;
    if (!databases) throw new Error('the databases of the tenants were not created');
    return databases;
  }

  /** PEM of the authority that issued Vault's certificate. */
  get vaultCa(): string {
    return readFileSync(this.deployment.variables['VAULT_CACERT']!, 'utf8');
  }

  async connect(token: string): Promise<VaultClient> {
    const vault = this.deployment.vault(token);
    await vault.health().catch(() => this.deployment.reconnect());
    return vault;
  }

  /** Terraform as the commands of strongroom run it. @param env Variables of another login. @default - that of the shell */
  terraform(env: NodeJS.ProcessEnv = {}): Terraform {
    const variables = Object.entries(this.deployment.variables).filter(([name]) => /^(AWS|VAULT|TF_VAR)_/.test(name));
    return new Terraform({ ...Object.fromEntries(variables), ...env }, join(regionFolder, 'logs/terraform'));
  }

  /** Runs kubectl as an administrator. @returns its output @throws Error with its error output */
  kubectl(...args: readonly string[]): Promise<string> {
    return this.region.kubectl(args);
  }

  /** Calls a pod of a program with curl, from its node. Network policies allow that. @param url With the host `pod`. */
  async callPod(namespace: string, name: string, url: string, ...options: readonly string[]): Promise<string> {
    const place = '--output=jsonpath={.items[0].spec.nodeName} {.items[0].status.podIP}';
    const [node = '', address = ''] = (
      await this.kubectl('get', 'pods', '-n', namespace, '-l', `app.kubernetes.io/name=${name}`, place)
    ).split(' ');
    const [program, ...args] = inNetworkOf(node, [
      'curl',
      '--silent',
      '--show-error',
      '--max-time',
      '30',
      ...options,
      url.replace('pod', address),
    ]);
    return (await promisify(execFile)(program, args, { maxBuffer: 2 ** 26 })).stdout;
  }

  /** Returns the name of the pod that leads, or of another one. */
  async vaultPod(leads: boolean): Promise<string> {
    const selected = [`--namespace=${platform.vaultNamespace}`, `--selector=vault-active=${leads}`];
    const names = await this.kubectl('get', 'pods', ...selected, '--output=jsonpath={.items[*].metadata.name}');
    return names.split(' ')[0]!;
  }

  /** Creates the namespace and the service account if they are missing. @returns a token that the API server has signed */
  async serviceAccountToken(bound: { namespace: string; account: string; audience: string }): Promise<string> {
    const { namespace, account, audience } = bound;
    await this.createMissing('namespace', namespace);
    await this.createMissing('serviceaccount', account, `--namespace=${namespace}`);
    const token = await this.kubectl('create', 'token', account, `--namespace=${namespace}`, `--audience=${audience}`);
    this.secrets.push(token.trim());
    return token.trim();
  }

  private async createMissing(kind: string, name: string, ...options: readonly string[]): Promise<void> {
    // Admission rules can refuse a request before the API server notices that the object exists.
    if (await this.kubectl('get', kind, name, '--ignore-not-found', ...options)) return;
    await this.kubectl('create', kind, name, ...options).catch((error: Error) => {
      if (!/already ?exists/i.test(error.message)) throw error;
    });
  }

  get auditDevices(): readonly AuditDevice[] {
    const devices = this.stack('vault').resources('vault_audit');
    return devices.map(({ config }) => config as unknown as AuditDevice);
  }

  auditLog(device: AuditDevice): Promise<string> {
    return auditLogOf(this, device);
  }

  /** Armored private keys of the holders of recovery shares. */
  get privateKeys(): ReadonlyMap<string, string> {
    const holders = Object.keys(this.environment.recovery!.holders);
    const keyOf = (holder: string) => readFileSync(join(this.deployment.holderKeys, `${holder}.private.asc`), 'utf8');
    return new Map(holders.map((holder) => [holder, keyOf(holder)]));
  }
}
