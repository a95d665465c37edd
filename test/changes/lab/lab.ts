import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { authority, sign } from '../../../region/authority';
import { findVault } from '../../../region/tools';
import { findTerraform } from '../../../toolkit/toolchain/terraform-tool';
import type { Tool } from '../../../toolkit/toolchain/tool';
import { bankRootPem } from '../../constructs/vault/engines/pki-certificates';
import { Skip } from '../../e2e/results';
import type { Addresses } from './addresses';
import { Databases, databaseHost } from './databases';
import { Deployment } from './deployment';
import { internetHosts, startInternet } from './internet';
import { installProvider } from './terraform';
import { startVault } from './vault-server';

/** The servers around Vault, and new Vaults on demand. */
export class Lab {
  readonly databases = new Databases();
  at!: Addresses;
  private vault!: Tool;
  private variables: NodeJS.ProcessEnv = {};
  private stopInternet = async () => {};
  private started = 0;

  /** @param folder Gets logs and states. It is emptied first. */
  constructor(private readonly folder: string) {}

  /** @throws Skip without Vault, Terraform, its provider or PostgreSQL. */
  async start(): Promise<void> {
    const { folder, databases } = this;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const [terraform, vault] = [await findTerraform(), await findVault()];
    if ('sentence' in terraform) throw new Skip(terraform.sentence);
    if ('sentence' in vault) throw new Skip(vault.sentence);
    this.vault = vault;
    const ca = authority(join(folder, 'ca')).certificate;
    const names = ['127.0.0.1', databaseHost, ...internetHosts];
    const tls = sign(join(folder, 'ca'), join(folder, 'tls'), { names, subject: '/CN=lab', seconds: 86_400 });
    const internet = await startInternet(tls);
    this.stopInternet = internet.stop;
    const keys = {
      AWS_ACCESS_KEY_ID: 'emulated',
      AWS_SECRET_ACCESS_KEY: 'emulated',
      AWS_EC2_METADATA_DISABLED: 'true',
    };
    this.variables = { ...keys, HTTPS_PROXY: internet.url, HTTP_PROXY: internet.url, SSL_CERT_FILE: ca };
    await installProvider(folder);
    await databases.start(tls, ca, folder);
    this.at = {
      host: databaseHost,
      ports: databases.ports,
      ca: readFileSync(ca, 'utf8'),
      otherCa: bankRootPem,
      folder,
    };
  }

  /** Starts a new Vault, and stops it after `work`. @param name For its folder. */
  async withVault<T>(name: string, work: (deployment: Deployment) => Promise<T>): Promise<T> {
    const number = ++this.started;
    const folder = join(this.folder, `${number}-${name}`);
    const vault = await startVault(this.vault, folder, this.variables);
    try {
      return await work(new Deployment(vault, this.databases, folder, `v${number}`));
    } finally {
      await vault.stop();
    }
  }

  async stop(): Promise<void> {
    await Promise.all([this.databases.stop(), this.stopInternet()]);
  }
}
