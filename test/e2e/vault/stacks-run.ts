import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TenantDatabases } from '../../../region/databases/tenant-databases';
import { Eks } from '../../../region/eks';
import { Iam } from '../../../region/iam';
import { IdentityProvider } from '../../../region/identity-provider';
import { rolesOfOthers } from '../../../region/roles-of-others';
import { nameOf, vaultAddressVariable } from '../../../stacks/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { Terraform } from '../../../toolkit/clients/terraform';
import type { VaultClient } from '../../../toolkit/clients/vault';
import { findPostgres } from '../../../toolkit/dev/servers/postgres';
import { findRedis } from '../../../toolkit/dev/servers/redis';
import { had, type World } from '../../drills/world';
import { awsVariables } from '../../servers/moto';
import { freePort } from '../../servers/port';
import { startIssuer } from '../../servers/untidy/issuer';
import type { AuditDevice } from '../../servers/vault-config';
import { VaultRun } from '../vault-run';
import { placeOnThisMachine } from './on-this-machine';

/** Vault as processes, with all that the stacks inside it need: databases, an identity provider, token reviews, and AWS. */
export class StacksRun extends VaultRun {
  readonly environment;
  readonly stacks;
  databases!: TenantDatabases;
  private kubernetes!: Awaited<ReturnType<typeof startIssuer>>;
  private readonly servers: { stop(): unknown }[] = [];
  private variables: NodeJS.ProcessEnv = {};

  constructor(readonly world: World) {
    super();
    this.environment = world.environment;
    this.stacks = world.stacks;
    this.rootToken = world.rootToken;
    this.secrets.push(world.rootToken);
  }

  /** `vault`, then the tenants. */
  get vaultStacks(): readonly SynthesizedStack[] {
    return [this.stack('vault'), ...this.stacks.filter(({ part }) => part.startsWith('tenant-'))];
  }

  /** @throws Skip if this machine has no PostgreSQL or no Redis. */
  async startNeighbours(): Promise<undefined> {
    const { world, environment, stacks } = this;
    const programs = { postgres: had(await findPostgres()), redis: had(await findRedis()) };
    const tls = { certificate: join(world.tlsFolder, 'tls.crt'), key: join(world.tlsFolder, 'tls.key') };
    const ports = { postgresql: await freePort(), redis: await freePort() };
    const options = { tls, ca: world.authority.file, logFolder: world.logFolder, ports };
    const databases = await TenantDatabases.start(stacks, programs, options);
    this.databases = databases;
    this.servers.push(databases.postgres, databases.redis);
    const identityProvider = await IdentityProvider.start({ address: '127.0.0.1', tls, port: await freePort() });
    const eks = await Eks.start(environment);
    this.kubernetes = await startIssuer();
    this.servers.push(identityProvider, eks, this.kubernetes);
    await fetch(`${eks.url}/clusters`, { method: 'POST', body: JSON.stringify({ name: nameOf(environment) }) });
    for (const role of rolesOfOthers(this.vaultStacks)) await new Iam(environment.region).createRole(role);
    // The stack creates them.
    for (const { path } of this.auditDevices) await this.root.expect('DELETE', `sys/audit/${path}`);

    const neighbours = {
      aws: world.aws.url,
      identityProvider: identityProvider.url,
      kubernetes: this.kubernetes.url,
      ports,
      ca: world.authority.pem,
    };
    for (const stack of this.vaultStacks) placeOnThisMachine(stack, neighbours);
    // The provider has no write-only password for Redis. Its first one is in the state, and Vault has replaced it.
    const ofPostgres = databases.connections.filter(({ kind }) => kind === 'postgresql');
    this.secrets.push(...ofPostgres.map((connection) => databases.firstUser(connection).password));
    this.variables = { ...awsVariables(world.aws.url), AWS_ENDPOINT_URL_EKS: eks.url, ...databases.variables };
    return undefined;
  }

  /** Terraform with a token that has one policy. Only `ci-plan` lacks the first passwords of the databases. */
  async terraformAs(policy: 'root' | 'ci-apply' | 'ci-plan'): Promise<Terraform> {
    const body = { policies: [policy], no_default_policy: true, ttl: '30m' };
    const { auth } = await this.root.expect('POST', 'auth/token/create', { body });
    this.secrets.push(auth.client_token);
    const { VAULT_ADDR, VAULT_CACERT } = await this.world.variables();
    const given = Object.entries(this.variables).filter(
      ([name]) => policy !== 'ci-plan' || !name.startsWith('TF_VAR_'),
    );
    const vault = { [`TF_VAR_${vaultAddressVariable}`]: VAULT_ADDR, VAULT_CACERT, VAULT_TOKEN: auth.client_token };
    return new Terraform({ ...Object.fromEntries(given), ...vault }, this.world.logFolder);
  }

  async serviceAccountToken(bound: { namespace: string; account: string; audience: string }): Promise<string> {
    const token = this.kubernetes.serviceAccountToken(bound.namespace, bound.account, bound.audience);
    this.secrets.push(token);
    return token;
  }

  connect(token: string): Promise<VaultClient> {
    return this.world.vault(token);
  }

  get auditDevices(): readonly AuditDevice[] {
    return this.world.auditDevices;
  }

  async auditLog({ options }: AuditDevice): Promise<string> {
    return readFileSync((await this.world.nodes.leader()).auditLog(options.file_path), 'utf8');
  }

  async stop(): Promise<void> {
    await this.world.stop();
    await Promise.all(this.servers.map((server) => server.stop()));
  }
}
