import type { ListrTask } from 'listr2';
import { dashboards } from '../platform/dashboards';
import type { Monitoring } from '../platform/monitoring';
import type { Results } from '../results';
import { until } from '../until';
import type { Applications } from './applications';

/** Gives Alertmanager its webhooks through Vault. */
export async function deliverReceivers({ run }: Applications, monitoring: Monitoring): Promise<void> {
  const data = await monitoring.receive();
  await run.root.write('secret/data/platform/alertmanager', { data, options: { cas: 1 } });
}

export function alerts(apps: Applications, results: Results, monitoring: Monitoring): ListrTask[] {
  const { run } = apps;
  const names = [
    'SecretStoreNotReady',
    'ExternalSecretNotReady',
    'VaultSecretsOperatorFails',
    'CsiSecretsFail',
    'CertificateNotIssued',
    'ArgoAppUnhealthy',
  ];
  return [
    results.check('alert: deliveries fail, and the receiver whose address is in Vault gets their alerts', async () => {
      apps.requireOperators();
      await monitoring.shortenWaits();
      await until(async () => {
        const active = (await monitoring.active()).filter((name) =>
          [...names, 'TargetDown', 'ArgoAppOutOfSync'].includes(name),
        );
        return active.length === 0 || `before anything is broken: ${active}`;
      });
      const policies = new Map<string, string>();
      for (const name of ['external-secrets-development', 'kgc-read', 'ecommerce-sample']) {
        const path = `sys/policies/acl/${name}`;
        policies.set(path, (await run.root.read(path)).policy);
        const denied = ['*', 'auth/token/lookup-self'].map((one) => `path "${one}" { capabilities = ["deny"] }`);
        await run.root.write(path, { policy: denied.join('\n') });
      }
      const sync = (object: string) =>
        run.kubectl('annotate', object, '-n', 'development', '--overwrite', `force-sync=${Date.now()}`);
      await sync('externalsecret/app-secrets');
      await sync('secretstore/vault-backend');
      // The name of another application.
      const spec = {
        secretName: 'other',
        commonName: 'delivery-service.smartdairy.com',
        issuerRef: { name: 'milk-tracker-tls' },
      };
      const other = JSON.stringify({
        apiVersion: 'cert-manager.io/v1',
        kind: 'Certificate',
        metadata: { name: 'other', namespace: 'milk-tracker' },
        spec,
      });
      await run.region.kubectl(['create', '-f', '-'], other);
      return monitoring.raises(names).finally(async () => {
        await run.region.kubectl(['delete', '-f', '-'], other);
        for (const [path, policy] of policies) await run.root.write(path, { policy });
        // After failures, the operator waits for up to seven minutes.
        await sync('secretstore/vault-backend');
        await run.kubectl(
          'wait',
          'secretstore/vault-backend',
          '-n',
          'development',
          '--for=condition=Ready',
          '--timeout=5m',
        );
        await sync('externalsecret/app-secrets');
      });
    }),
    results.check("every query of the operators' dashboards has data in Prometheus", () => {
      apps.requireOperators();
      return dashboards(monitoring, 'operators', /Secrets|CSI|cert-manager|Argo/);
    }),
  ];
}
