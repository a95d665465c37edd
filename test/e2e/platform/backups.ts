import type { ListrTask } from 'listr2';
import type { RegionRun } from '../region/region-run';
import { deployApplication } from '../region/shell-pod';
import type { Results } from '../results';

export function velero(run: RegionRun, ...args: readonly string[]): Promise<string> {
  return run.kubectl('exec', '-n', 'velero', 'deploy/velero', '--', '/velero', ...args);
}

/** Saves the objects of the cluster, deletes a namespace, and restores it with the commands of docs/operation/backup.md. */
export function backups(run: RegionRun, results: Results): ListrTask[] {
  const shop = 'restored-shop';
  const inShop = (...args: readonly string[]) => run.kubectl(...args, '-n', shop);
  return [
    results.check('Velero restores a deleted namespace, without its Secrets', async () => {
      await deployApplication(run.region, { name: 'clerk', namespace: shop });
      await inShop('create', 'configmap', 'prices', '--from-literal=apple=3');
      await inShop('create', 'secret', 'generic', 'key', '--from-literal=value=x');
      await velero(run, 'backup', 'create', 'first', '--from-schedule', 'daily', '--wait');
      const phase = await run.kubectl('get', 'backup/first', '-n', 'velero', '--output=jsonpath={.status.phase}');
      if (phase !== 'Completed') throw new Error(`the backup is ${phase}`);

      await run.kubectl('delete', 'namespace', shop, '--timeout=5m');
      const account = '--serviceaccount=velero:velero';
      await run.kubectl('create', 'clusterrolebinding', 'velero-restore', '--clusterrole=cluster-admin', account);
      await velero(run, 'restore', 'create', '--from-backup', 'first', '--include-namespaces', shop, '--wait');
      await run.kubectl('delete', 'clusterrolebinding', 'velero-restore');
      await inShop('rollout', 'status', 'deployment/clerk', '--timeout=5m');
      const price = await inShop('get', 'configmap', 'prices', '--output=jsonpath={.data.apple}');
      if (price !== '3') throw new Error(`the ConfigMap has '${price}'`);
      const secrets = await inShop('get', 'secrets', '--output=name');
      if (secrets) throw new Error(`the backup had ${secrets}`);
      return undefined;
    }),
  ];
}
