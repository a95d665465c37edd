import { Construct } from 'constructs';
import {
  asked,
  Deployment,
  Duration,
  GroupPolicy,
  KvEngine,
  type PlatformSecret,
  Principal,
  platformSecret,
  random,
  SecretStore,
  type Stage,
  type TenantProps,
  Workload,
  type WorkloadProps,
} from 'strongroom';
import { addResources, type Source } from 'strongroom/constructs/delivery/delivery';
import { application } from './tenant';

/** Namespace of each stage's applications, their name in Argo CD, and the persona that writes their secrets. */
const STAGES = {
  prod: { namespace: 'production', argoApplication: 'myapp', writers: 'operator' },
  staging: { namespace: 'staging', argoApplication: 'myapp-staging', writers: 'developer' },
  dev: { namespace: 'development', argoApplication: 'myapp-development', writers: 'developer' },
} as const satisfies Readonly<Record<Stage, unknown>>;

/**
 * Secrets that the External Secrets Operator copies into Kubernetes.
 *
 * The operator logs in with a service account of each namespace, which can read the secrets of one stage only.
 */
export class Gitops extends Construct {
  private readonly kv: KvEngine;

  constructor(scope: Construct, props: TenantProps) {
    super(scope, 'gitops');
    this.kv = new KvEngine(this, 'kv', { path: 'secret', maxVersions: 10 });
    this.addPlatform(props);
    for (const stage of props.stages) this.addStage(stage, props);

    const seed = new Principal(this, 'gitops-seed');
    this.kv.grantSeed(seed);
    new GroupPolicy(seed, { group: 'operator' });
  }

  /** Secrets of Argo CD and Alertmanager. */
  private addPlatform({ repository: url, alertReceivers = [] }: TenantProps): void {
    const argocd = this.kv.secret('platform/argocd', {
      fields: { repository_username: asked, repository_password: asked, webhook_secret: random(32) },
      class: 'high',
    });
    const platform = this.externalSecrets('external-secrets', 'external-secrets', {
      role: 'external-secrets-operator',
    });
    this.kv.grantReadBelow(platform, 'platform');
    if (!url && alertReceivers.length === 0) return;
    const store = new SecretStore(platform, 'vault-backend-cluster', [
      ...(url ? ['argocd'] : []),
      ...(alertReceivers.length > 0 ? ['monitoring'] : []),
    ]);
    const copy = (source: Source, secret: PlatformSecret) =>
      addResources(platform, ...platformSecret(store, source, secret));
    if (url) {
      copy(argocd.source, {
        namespace: 'argocd',
        name: 'repository',
        labels: { 'argocd.argoproj.io/secret-type': 'repository' },
        fields: { username: 'repository_username', password: 'repository_password' },
        data: { type: 'git', url },
      });
      copy(argocd.source, {
        namespace: 'argocd',
        name: 'webhook',
        labels: { 'app.kubernetes.io/part-of': 'argocd' },
        fields: { secret: 'webhook_secret' },
      });
    }
    if (alertReceivers.length === 0) return;
    const { source } = this.kv.secret('platform/alertmanager', {
      fields: Object.fromEntries(alertReceivers.map((key) => [key, asked])),
      class: 'high',
    });
    const fields = Object.fromEntries(alertReceivers.map((key) => [key, key]));
    copy(source, { namespace: 'monitoring', name: 'alert-receivers', fields });
  }

  private addStage(stage: Stage, props: TenantProps): void {
    const { namespace, argoApplication, writers } = STAGES[stage];
    const [applications, databases] = [`applications/${stage}`, `databases/postgres/${stage}`];
    const credentials = this.kv.secret(`${applications}/myapp`, {
      fields: { username: asked, password: asked, api_key: asked },
      class: 'high',
      stage,
    });
    this.kv.secret(`${databases}/myapp`, { fields: { username: asked, password: asked }, class: 'critical', stage });

    const store = this.externalSecrets(`external-secrets-${namespace}`, namespace, { argoApplication });
    for (const folder of [applications, databases]) this.kv.grantReadBelow(store, folder);

    const app = new Workload(this, `myapp-${stage}`, {
      namespace,
      serviceAccount: 'myapp',
      argoApplication,
      token: { ttl: Duration.hours(1), maxTtl: Duration.hours(24) },
    });
    const by = new SecretStore(store, 'vault-backend');
    credentials.deliver(app, { as: 'app-secrets', by, onChange: 'reloads-itself' });
    new Deployment(app, application(props, 'myapp:1.0.0'));

    const writer = new Principal(this, `application-writer-${stage}`);
    this.kv.grantEditBelow(writer, applications);
    new GroupPolicy(writer, { group: writers });
  }

  /** The operator logs in at every reconcile. Short tokens keep their number low. */
  private externalSecrets(name: string, namespace: string, props: Partial<WorkloadProps> = {}): Workload {
    return new Workload(this, name, {
      ...props,
      namespace,
      serviceAccount: 'external-secrets-vault-auth',
      token: { ttl: Duration.minutes(20), maxTtl: Duration.hours(24) },
    });
  }
}
