import { failure, ok } from '../../../../checks/compliance/finding';
import { dailyBackup } from '../../../../constructs/backup/velero';
import { platform } from '../../../../stacks/names';
import { poll } from '../../../poll';
import type { SecurityTest } from '../test-cluster';

const { backupNamespace: namespace } = platform;

export const restore: SecurityTest = {
  id: 'restore',
  why: 'Only a restore shows that backups work.',
  run: async (cluster) => {
    const { kubectl } = cluster;
    const name = `verify-${Date.now()}`;
    const [source, target] = [await cluster.createNamespace('saved'), await cluster.createNamespace('restored')];
    await kubectl.run('create', 'configmap', 'sample', '-n', source, `--from-literal=value=${name}`);
    // Velero can write nowhere else.
    await kubectl.run(
      'create',
      'rolebinding',
      'velero',
      '-n',
      target,
      '--clusterrole=edit',
      `--serviceaccount=${namespace}:velero`,
    );
    const daily = await kubectl.get<{ spec: { template: object } }>(
      'schedules.velero.io',
      dailyBackup,
      '-n',
      namespace,
    );
    const steps = {
      Backup: { ...daily.spec.template, includedNamespaces: [source] },
      Restore: { backupName: name, namespaceMapping: { [source]: target }, includedResources: ['configmaps'] },
    };
    const fix = 'follow "When a backup fails" in docs/operation/backup.md';
    for (const [kind, spec] of Object.entries(steps)) {
      await kubectl.create({ apiVersion: 'velero.io/v1', kind, metadata: { name, namespace }, spec });
      const phase = () =>
        kubectl.run('get', `${kind}.velero.io`, name, '-n', namespace, '-o', 'jsonpath={.status.phase}');
      await poll(async () => (/^(Completed|Failed|PartiallyFailed)/.test(await phase()) ? {} : 'running'), 300, 1);
      const last = await phase();
      if (last !== 'Completed') return failure(`the ${kind} ${name} is ${last || 'not started'}`, fix);
    }
    const value = await kubectl.run(
      'get',
      'configmap',
      'sample',
      '-n',
      target,
      '--ignore-not-found',
      '-o',
      'jsonpath={.data.value}',
    );
    if (value !== name) return failure(`the Restore ${name} did not bring the ConfigMap back`, fix);
    return ok('Velero saved a namespace, and restored it under another name');
  },
};
