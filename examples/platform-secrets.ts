import { Construct } from 'constructs';
import {
  asked,
  GroupPolicy,
  KvEngine,
  type PlatformSecret,
  Principal,
  platformSecret,
  random,
  SecretStore,
  type TenantProps,
  Workload,
} from 'strongroom';
import { addResources, type Source } from 'strongroom/constructs/delivery/delivery';

/** Secrets of Argo CD and Alertmanager, as far as the environment has these programs. */
export class PlatformSecrets extends Construct {
  constructor(scope: Construct, { repository, alertReceivers = [] }: TenantProps) {
    super(scope, 'platform-secrets');
    const kv = new KvEngine(this, 'kv', { path: 'platform-secrets/kv' });
    const namespaces = [...(repository ? ['argocd'] : []), ...(alertReceivers.length > 0 ? ['monitoring'] : [])];
    if (namespaces.length === 0) return;

    // The External Secrets Operator logs in as this workload, which has no pods.
    const reader = new Workload(this, 'platform-secrets-reader', {
      namespace: 'external-secrets',
      serviceAccount: 'platform-secrets',
    });
    const store = new SecretStore(reader, 'platform-secrets', namespaces);
    const copy = (source: Source, secret: PlatformSecret) =>
      addResources(reader, ...platformSecret(store, source, secret));

    // A public repository needs no login: remove its two fields, and the Secret `repository`.
    if (repository) {
      const argocd = kv.secret('argocd', {
        fields: { repository_username: asked, repository_password: asked, webhook_secret: random(32) },
      });
      argocd.grantRead(reader);
      copy(argocd.source, {
        namespace: 'argocd',
        name: 'repository',
        labels: { 'argocd.argoproj.io/secret-type': 'repository' },
        fields: { username: 'repository_username', password: 'repository_password' },
        data: { type: 'git', url: repository },
      });
      copy(argocd.source, {
        namespace: 'argocd',
        name: 'webhook',
        labels: { 'app.kubernetes.io/part-of': 'argocd' },
        fields: { secret: 'webhook_secret' },
      });
    }

    if (alertReceivers.length > 0) {
      const alertmanager = kv.secret('alertmanager', {
        fields: Object.fromEntries(alertReceivers.map((key) => [key, asked])),
      });
      alertmanager.grantRead(reader);
      copy(alertmanager.source, {
        namespace: 'monitoring',
        name: 'alert-receivers',
        fields: Object.fromEntries(alertReceivers.map((key) => [key, key])),
      });
    }

    // Operators can write the values, but not read them.
    const seed = new Principal(this, 'platform-secrets-seed');
    kv.grantSeed(seed);
    new GroupPolicy(seed, { group: 'operator' });
  }
}
