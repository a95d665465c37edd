import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { named } from '../../../constructs/terraform/identity';
import { shopRootPem } from '../../constructs/vault/engines/pki-certificates';
import type { Program } from '../program';
import type { Server } from './addresses';
import type { Databases } from './databases';
import { type Outcome, requirements, terraform } from './terraform';
import type { Data, Persona, VaultServer } from './vault-server';

const blocks = { postgresql: 'PostgreSQL', mysql: 'MariaDB', redis: 'Redis' } as const;

/** One Vault with one Terraform state. */
export class Deployment {
  /** Connections and static roles whose database accounts are prepared. */
  private accounts = new Set<string>();
  private variables: NodeJS.ProcessEnv = {};

  /** @param suffix Replaces `own` at the end of database accounts, because each Vault changes the passwords of its own. */
  constructor(
    readonly vault: VaultServer,
    readonly databases: Databases,
    private readonly folder: string,
    readonly suffix: string,
  ) {}

  /**
   * Applies the resources of Vault in a program, after the policies of `<env>-vault`, as the pipeline does.
   *
   * @param mounts Mounts that these policies cover. @default - those of the program
   */
  async apply(program: Program, as: Persona = 'ci-apply', mounts = program.mounts): Promise<Outcome> {
    const json = JSON.stringify(this.insideVault(program)).replace(/_own"/g, `_${this.suffix}"`);
    writeFileSync(join(this.folder, 'main.tf.json'), json);
    const passwords = program.stack.variables.filter(({ config }) => config['sensitive']);
    this.variables = Object.fromEntries(
      passwords.map(({ address }) => [address.replace('var.', 'TF_VAR_'), this.databases.password]),
    );
    await this.prepareAccounts(program);
    await this.vault.cover(mounts);
    return terraform('apply', this.folder, { ...this.variables, VAULT_TOKEN: this.vault.token(as) });
  }

  /** Plans the last program again as `ci-plan`, without any password. */
  plan(): Promise<Outcome> {
    return terraform('plan', this.folder, { VAULT_TOKEN: this.vault.token('ci-plan') });
  }

  /** @throws Error unless the apply succeeds and a second plan is empty. */
  async converge(program: Program, as: Persona = 'ci-apply'): Promise<void> {
    const applied = await this.apply(program, as);
    const { errors, changes } = applied.errors.length > 0 ? { ...applied, changes: [] } : await this.plan();
    const faults = [
      ...errors.map(({ address, message }) => `${address}: ${message}`),
      ...changes.map(({ address, action }) => `${address}: a second plan would ${action} it`),
    ];
    if (faults.length > 0) throw new Error(faults.join('\n'));
  }

  /** Returns the resources and outputs of the state. */
  state(): { resources: Data[]; outputs: Data } {
    const file = join(this.folder, 'terraform.tfstate');
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { resources: [], outputs: {} };
  }

  /** Removes resources from the state. They stay in Vault. */
  forget(which: (resource: Data) => boolean): void {
    const state = this.state();
    const resources = state.resources.filter((one) => !which(one));
    if (resources.length < state.resources.length)
      writeFileSync(join(this.folder, 'terraform.tfstate'), JSON.stringify({ ...state, resources }));
  }

  /** Leaves out Kubernetes, AWS and the backend. */
  private insideVault({ stack }: Program): object {
    const { resource, data, variable, output, moved } = structuredClone(stack.json) as Data;
    // Vault refuses this configuration without the authority of the cluster, which it reads from a file in its pod.
    for (const config of Object.values<Data>(resource?.vault_kubernetes_auth_backend_config ?? {}))
      config['kubernetes_ca_cert'] = shopRootPem;
    // No other request may run while Vault sets up an audit device. In `<env>-vault`, the devices come first.
    const others = stack.allResources().flatMap(({ type, address }) => (type === 'vault_audit' ? [] : address));
    for (const config of Object.values<Data>(resource?.vault_audit ?? {})) config['depends_on'] ??= others;
    const isOurs = (address: string) => /^(\$\{)?(data\.)?vault_/.test(address);
    const ours = (byType: Data = {}) => {
      const entries = Object.entries(byType).filter(([type]) => isOurs(type));
      return entries.length > 0 ? Object.fromEntries(entries) : undefined;
    };
    return {
      terraform: requirements,
      provider: { vault: { address: this.vault.address } },
      ...{ resource: ours(resource), data: ours(data), variable, output },
      moved: moved?.filter(({ to }: Data) => isOurs(to)),
    };
  }

  /** Does what the owner of a database does before an apply: creates accounts, and sets the password for each new connection or version. */
  private async prepareAccounts({ stack }: Program): Promise<void> {
    const wanted = new Map<string, readonly [Server, string]>();
    for (const { type, config } of stack.allResources()) {
      const { argument } = named(type, config);
      if (type === 'vault_database_secret_backend_static_role')
        wanted.set(String(config['username']), ['PostgreSQL', String(config['username'])]);
      for (const [block, server] of Object.entries(blocks)) {
        const user = argument(`${block}.username`);
        if (user)
          wanted.set(`${config['name']} ${user} ${argument(`${block}.password_wo_version`)}`, [server, String(user)]);
      }
    }
    const added = [...wanted].filter(([key]) => !this.accounts.has(key)).map(([, account]) => account);
    for (const [name, server] of this.databases.servers) {
      const users = added.filter(([of]) => of === name).map(([, user]) => user.replace(/_own$/, `_${this.suffix}`));
      if (users.length > 0) await server.setPasswords(users);
    }
    this.accounts = new Set(wanted.keys());
  }
}
