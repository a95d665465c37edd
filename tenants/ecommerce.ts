import { Construct } from 'constructs';
import {
  AwsAuth,
  AwsLogin,
  asked,
  type DatabaseAddress,
  Deployment,
  Duration,
  GroupPolicy,
  KvEngine,
  type KvFields,
  type KvSecret,
  Principal,
  random,
  SecretStore,
  type TenantProps,
  type TokenLifetime,
  TransitEngine,
  type TransitKeyProps,
  text,
  Workload,
  WorkloadRole,
} from 'strongroom';
import { EcommerceDatabases } from './ecommerce/databases';
import { application, runsIn } from './tenant';

const NAMESPACE = 'ecommerce';
const TOKEN: TokenLifetime = { ttl: Duration.hours(1), maxTtl: Duration.hours(24) };
/** For deliveries of database users, which end with the token that created them. */
const RENEWED: TokenLifetime = { period: Duration.hours(1) };
const HOURS_720 = Duration.hours(720);
const ENCRYPTS: TransitKeyProps = { type: 'aes256-gcm96', rotation: HOURS_720 };
const SIGNS: TransitKeyProps = { type: 'ecdsa-p256', rotation: HOURS_720 };

/**
 * An online shop. Each service has its own role, policy and database user, and reads no secrets of other services.
 *
 * Services encrypt and sign with keys of the transit engine. The fields `encryption_key` and `signing_key` are a fallback.
 */
export class Ecommerce extends Construct {
  private readonly kv: KvEngine;
  private readonly aws: AwsAuth;

  constructor(
    scope: Construct,
    private readonly props: TenantProps,
  ) {
    super(scope, 'ecommerce');
    this.kv = new KvEngine(this, 'kv', { path: 'ecommerce', maxVersions: 10 });
    this.aws = new AwsAuth(this, 'aws', {
      path: 'ecommerce-aws',
      region: props.region,
      serverId: `strongroom-${props.environment}`,
    });
    const databases = new EcommerceDatabases(this, props.databases['ecommerce-db']);
    const transit = new TransitEngine(this, 'transit', { path: 'ecommerce-transit' });

    const user = this.service('user-service', RENEWED);
    const userConfig = this.credentials('user-service/config', { jwt_secret: random(64), encryption_key: random(32) });
    userConfig.grantRead(user);
    databases.readonly.grantCredentials(user);
    const userData = transit.key('user-data', ENCRYPTS);
    userData.grantEncrypt(user);
    userData.grantDecrypt(user);

    const payment = this.service('payment-service', RENEWED);
    const apiKeys = this.credentials('payment-service/api-keys', {
      stripe_api_key: asked,
      paypal_client_id: asked,
      paypal_client_secret: asked,
      encryption_key: random(32),
      signing_key: random(64),
    });
    apiKeys.grantRead(payment);
    databases.readwrite.grantCredentials(payment);
    const paymentData = transit.key('payment-data', ENCRYPTS);
    paymentData.grantEncrypt(payment);
    paymentData.grantDecrypt(payment);
    const paymentSigning = transit.key('payment-signing', SIGNS);
    paymentSigning.grantSign(payment);
    paymentSigning.grantVerify(payment);

    const redis = props.databases['ecommerce-redis'];
    if (redis) {
      const inventory = this.service('inventory-service');
      this.address('inventory-service/config', redis, 6379).grantRead(inventory);
      databases.stock(redis).grantCredentials(inventory);
    }

    const notification = this.service('notification-service');
    const smtp = this.credentials('notification-service/config', { smtp_username: asked, smtp_password: asked });
    smtp.grantRead(notification);

    const warehouse = props.databases['ecommerce-warehouse'];
    if (warehouse) {
      const analytics = this.service('analytics-service');
      this.address('analytics-service/config', warehouse, 5432).grantRead(analytics);
      databases.warehouse(warehouse).grantCredentials(analytics);
    }

    const admin = this.service('admin-service');
    this.credentials('admin-service/config', { session_secret: random(64) }).grantRead(admin);
    databases.admin.grantCredentials(admin);

    // The legacy app and the sample keep the role that all services used to share, with access to their own secrets only.
    const legacy = this.service('legacy-app', RENEWED, 'ecommerce-app');
    const legacyConfig = this.credentials('legacy-app/config', { external_api_key: asked, webhook_secret: random(32) });
    legacyConfig.grantRead(legacy);
    databases.readonly.grantCredentials(legacy);

    const sample = new Workload(this, 'ecommerce-sample', {
      role: 'ecommerce-app',
      namespace: NAMESPACE,
      serviceAccount: 'ecommerce-service-account',
      deployment: 'sample-app',
      token: RENEWED,
    });
    const shared = this.credentials('shared/config', { api_key: asked });
    shared.grantRead(sample);
    databases.readonly.grantCredentials(sample);

    if (props.stages.includes('dev')) {
      // An administrator of identities puts people into a team, with the metadata `ecommerce_team` of their entity.
      const developer = new Principal(this, 'ecommerce-developer');
      this.kv.grantReadOwn(developer, 'identity.entity.metadata.ecommerce_team', 'config');
      developer.deny(databases.readwrite, databases.readwrite.path);
      new GroupPolicy(developer, { group: 'developer' });
    }

    const seed = new Principal(this, 'ecommerce-seed');
    this.kv.grantSeed(seed);
    new GroupPolicy(seed, { group: 'operator' });

    if (!runsIn(props, NAMESPACE)) return;
    for (const app of [user, payment, notification, admin, legacy, sample]) {
      new Deployment(app, {
        ...application(props, `ecommerce/${app.deployment}:v1.2.0`),
        env: { DB_HOST: databases.address.host, DB_NAME: 'ecommerce' },
        // They use transit keys, or get their own database users. The others have only deliveries.
        callsVault: [user, payment, admin].includes(app),
      });
    }
    const env = { DB_USERNAME: 'username', DB_PASSWORD: 'password' } as const;
    databases.readonly.deliver(user, { as: 'user-service-db-secret', env, onChange: 'restart' });
    userConfig.deliver(user, { as: 'user-service-config-secret', onChange: 'restart' });
    databases.readwrite.deliver(payment, { as: 'payment-service-db-secret', env, onChange: 'restart' });
    apiKeys.deliver(payment, { as: 'payment-service-secrets', onChange: 'restart' });
    smtp.deliver(notification, { as: 'smtp', by: new SecretStore(notification), onChange: 'reloads-itself' });
    databases.readonly.deliver(legacy, { as: 'legacy-db', by: 'agent', onChange: 'reloads-itself' });
    legacyConfig.deliver(legacy, { as: 'legacy-config', by: 'agent', onChange: 'reloads-itself' });
    databases.readonly.deliver(sample, { as: 'sample-db', by: 'csi', onChange: 'reloads-itself' });
    shared.deliver(sample, { as: 'sample-config', by: 'csi', onChange: 'reloads-itself' });
  }

  /** A service that logs in with its IAM role. Deliveries log in with its service account. */
  private service(name: string, token = TOKEN, role = `ecommerce-${name}`): Workload {
    const { account, cluster } = this.props;
    const principal = new Workload(this, `ecommerce-${name}`, { namespace: NAMESPACE, serviceAccount: name, token });
    const iamRole = new WorkloadRole(principal, { cluster });
    const login = new AwsLogin(principal, {
      auth: this.aws,
      role,
      iamRoles: [`arn:aws:iam::${account}:role/${iamRole.name}`],
      token: TOKEN,
    });
    login.node.addDependency(iamRole);
    return principal;
  }

  private credentials<Fields extends KvFields>(path: string, fields: Fields): KvSecret<Fields> {
    return this.kv.secret(path, { fields, class: 'critical' });
  }

  private address(path: string, { host, port }: DatabaseAddress, usualPort: number): KvSecret {
    return this.kv.secret(path, { fields: { host: text(host), port: text(String(port ?? usualPort)) } });
  }
}
