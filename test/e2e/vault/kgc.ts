import type { ListrTask } from 'listr2';
import { auditEntries } from '../audit';
import type { KubernetesLogins } from '../kubernetes-logins';
import type { Results } from '../results';
import type { StacksRun } from './stacks-run';

/** Tokens and audit entries of the sidecar of KGC. Its secrets must be seeded. */
export function kgc(run: StacksRun, results: Results, logins: KubernetesLogins): ListrTask[] {
  const sidecar = () => logins.kubernetes('kubernetes', 'kgc-sidecar');
  return [
    results.check('KGC: after revocation a read is refused, and a new login reads again', async () => {
      const session = await sidecar();
      await run.root.write('auth/token/revoke', { token: session.token });
      await session.isRefused('GET', 'kgc/data/api-credentials');
      await (await sidecar()).read('kgc/data/api-credentials');
      return undefined;
    }),
    results.check('KGC: both audit devices name the service account of each request', async () => {
      const rotator = await logins.kubernetes('kubernetes', 'kgc-rotator');
      const { data, metadata } = await rotator.read('kgc/data/encryption-credentials');
      await rotator.write('kgc/data/encryption-credentials', { data, options: { cas: metadata.version } });
      const session = await sidecar();
      await session.read('kgc/data/api-credentials');
      await session.write('auth/token/renew-self');
      const accounts = {
        'kgc/data/encryption-credentials': 'kgc-rotator',
        'auth/kubernetes/login': 'kgc-sidecar',
        'kgc/data/api-credentials': 'kgc-sidecar',
        'auth/token/renew-self': 'kgc-sidecar',
      };
      for (const device of run.auditDevices) {
        const entries = auditEntries(await run.auditLog(device));
        for (const [path, account] of Object.entries(accounts)) {
          const entry = entries.findLast(({ request }) => request.path === path);
          const { service_account_name: name, service_account_namespace: namespace } = entry?.auth?.metadata ?? {};
          if (name !== account || namespace !== 'kgc' || !entry?.time) {
            throw new Error(`'${device.path}' does not name ${account} for ${path}: ${JSON.stringify(entry)}`);
          }
        }
      }
      return run.auditDevices.map(({ path }) => path).join(', ');
    }),
  ];
}
