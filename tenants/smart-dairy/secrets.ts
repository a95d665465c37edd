import { Construct } from 'constructs';
import {
  asked,
  type DatabaseAddress,
  Duration,
  KvEngine,
  type KvFields,
  type KvSecret,
  type KvSecretProps,
  random,
  type Stage,
  text,
  writtenAt,
} from 'strongroom';
import { type Application, inSql } from './applications';

type Class = NonNullable<KvSecretProps['class']>;

/** Who is responsible for the rotation of each class. */
const OWNERS: Readonly<Record<Class, string>> = {
  critical: 'security-lead',
  high: 'devops-lead',
  medium: 'development-team',
  low: 'development-team',
};

/** Database and static user of each application that has a database. */
export const databaseUsers = {
  'milk-tracker': { database: 'milk_tracker', user: 'mt_app_user' },
  'delivery-service': { database: 'delivery_service', user: 'ds_app_user' },
  'payment-service': { database: 'payment_service', user: 'ps_app_user' },
} as const satisfies Partial<Record<Application, unknown>>;
export type ApplicationWithDatabase = keyof typeof databaseUsers;
export const applicationsWithDatabase = Object.keys(databaseUsers) as readonly ApplicationWithDatabase[];

export interface SecretsProps {
  /** Database server of each stage. */
  readonly stages: ReadonlyMap<Stage, DatabaseAddress>;
}

/**
 * Secrets below `smart-dairy/kv`.
 *
 * Some paths of the guide have no known fields and are not declared: `apps/<app>/<stage>/env`, `infrastructure/…`,
 * `shared/common-settings`. Transit keys replace the keys that sign JWTs, and EKS access entries replace kubeconfigs.
 */
export class Secrets extends Construct {
  readonly kv: KvEngine;
  readonly dockerRegistry: KvSecret;
  readonly sonarqube: KvSecret;
  /** Exists with the stage `prod` only. */
  readonly deployProduction: KvSecret | undefined;
  /** Paths of secrets that only the security lead can read. */
  readonly critical: string[] = [];
  /** API keys of milk-tracker. */
  readonly apiKeys = new Map<Stage, KvSecret>();
  private readonly senders = new Map<Stage, readonly KvSecret[]>();

  constructor(scope: Construct, id: string, { stages }: SecretsProps) {
    super(scope, id);
    this.kv = new KvEngine(this, 'kv', { path: 'smart-dairy/kv', maxVersions: 10 });
    this.dockerRegistry = this.declare('cicd/docker-registry', 'high', { username: asked, password: asked });
    this.sonarqube = this.declare('cicd/sonarqube', 'medium', { token: asked });
    this.deployProduction = stages.has('prod')
      ? this.declare('cicd/deploy-production', 'high', { key: random(32) }, { stage: 'prod' })
      : undefined;
    this.declare('certificates/tls', 'critical', { certificate: asked, private_key: asked });
    this.declare('certificates/ca', 'low', { bundle: asked });
    for (const [stage, address] of stages) {
      this.declareShared(stage);
      for (const app of applicationsWithDatabase) this.declareDatabase(app, stage, address);
      this.declareKeys(stage);
    }
  }

  /** Credentials for SMS and email. */
  sendersOf(stage: Stage): readonly KvSecret[] {
    return this.senders.get(stage) ?? [];
  }

  private declareShared(stage: Stage): void {
    const provider = (name: string) => this.declareKey(`shared/${stage}/${name}`, stage, { api_key: asked });
    this.senders.set(stage, [provider('sms-provider'), provider('email-provider')]);
    for (const name of ['maps', 'analytics'])
      this.declare(`shared/${stage}/${name}`, 'medium', { api_key: asked }, { stage });
    for (const name of ['google-oauth', 'microsoft-oauth'])
      this.declareKey(`shared/${stage}/${name}`, stage, { client_id: asked, client_secret: asked });
    this.declareKey(`shared/${stage}/apple-sign-in`, stage, { client_id: asked, private_key: asked });
  }

  private declareKeys(stage: Stage): void {
    for (const app of ['milk-tracker', 'payment-service'])
      this.declareKey(`apps/${app}/${stage}/payment-gateway`, stage, { api_key: asked });
    const keys = this.declareKey(`apps/milk-tracker/${stage}/api-keys`, stage, {
      payment_gateway: asked,
      sms_provider: asked,
      email_provider: asked,
    });
    this.apiKeys.set(stage, keys);
  }

  /**
   * Declares the address of a database, and the first password of the application's static user.
   *
   * Vault rotates that password at once. The secret stays for clients that still expect it.
   */
  private declareDatabase(app: ApplicationWithDatabase, stage: Stage, { host, port = 5432 }: DatabaseAddress): void {
    const { database, user } = databaseUsers[app];
    const address = { host: text(host), port: text(String(port)), database: text(`${database}_${stage}`) };
    this.declare(`apps/${app}/${stage}/database-connection`, 'low', address, { stage });
    this.declare(
      `apps/${app}/${stage}/database`,
      stage === 'prod' ? 'critical' : 'medium',
      {
        username: text(inSql(user, stage)),
        password: random(32),
        ...address,
        rotated_at: writtenAt,
        rotation_reason: text('first-value'),
      },
      { stage },
    );
  }

  /** Declares a key of an external service. Rotate it every 90 days. */
  private declareKey(path: string, stage: Stage, fields: KvFields): KvSecret {
    return this.declare(path, stage === 'prod' ? 'high' : 'medium', fields, { stage, rotation: Duration.days(90) });
  }

  private declare(
    path: string,
    name: Class,
    fields: KvFields,
    props: Pick<KvSecretProps, 'stage' | 'rotation'> = {},
  ): KvSecret {
    if (name === 'critical') this.critical.push(path);
    return this.kv.secret(path, { ...props, class: name, fields, customMetadata: { owner: OWNERS[name] } });
  }
}
