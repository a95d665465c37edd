import { deepEqual, equal, ok } from 'node:assert/strict';
import { GetObjectCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { load } from 'js-yaml';
import type { ListrTask } from 'listr2';
import type { KubernetesObject } from '../../../constructs/platform/custom-resources';
import { SnapshotStore } from '../../../toolkit/operate/snapshot/store';
import { awsAccess, targetOf } from '../../context';
import { blocksOf } from '../../drills/disaster-recovery';
import { typeCommands } from '../../drills/type-commands';
import { untilHealthy } from '../region/nodes';
import { valuesInVault } from '../region/scans';
import { snapshots } from '../region/snapshots';
import type { Results } from '../results';
import type { Applications } from './applications';
import { synced } from './gitops';

const names = (list: string): readonly string[] =>
  (load(list) as { items: KubernetesObject[] }).items.map(
    ({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`,
  );

/** The cluster is lost with all its objects and volumes. An operator types the commands of docs/operation/disaster-recovery.md. */
export function recovery(apps: Applications, results: Results): ListrTask[] {
  const { run } = apps;
  const files: Record<string, string> = {};
  return [
    ...snapshots(run, results),
    results.check('backup: one folder has five encrypted files, and no value', async () => {
      apps.requireOperators();
      const store = SnapshotStore.of(targetOf(run.environment));
      const [s3, Bucket] = [new S3Client(awsAccess(run.environment)), store.bucket];
      const Prefix = `local/${(await store.read('latest')).name}/`;
      for (const { Key } of (await s3.send(new ListObjectsV2Command({ Bucket, Prefix }))).Contents!) {
        const { Body, ServerSideEncryption } = await s3.send(new GetObjectCommand({ Bucket, Key }));
        files[Key!.slice(Prefix.length)] = await Body!.transformToString();
        equal(ServerSideEncryption, 'aws:kms');
      }
      deepEqual(Object.keys(files), [
        'argocd-applications.yaml',
        'external-secrets.yaml',
        'namespaces.yaml',
        'vault-policies.txt',
        'vault-raft.snap',
      ]);
      ok(names(files['namespaces.yaml']!).includes('/production'), 'the namespaces are missing');
      const text = Object.values(files).join();
      ok(
        !(await valuesInVault(run)).some((value) => text.includes(value) || text.includes(btoa(value))),
        'a file has a value',
      );
      return Prefix;
    }),
    results.check(
      'recovery: the cluster is lost, and all applications answer again with the same values',
      async (say) => {
        apps.requireOperators();
        const { deployment } = run;
        const [platform, restore, tenants] = blocksOf('The cluster is lost', 3, 'sh pods').map((lines) =>
          lines.replace(/\bprod\b/g, 'local'),
        );
        const before = (await valuesInVault(run)).join();
        await run.region.replaceCluster();
        say('platform');
        const { VAULT_TOKEN: _, ...withoutToken } = deployment.variables;
        await typeCommands(platform!, withoutToken);
        await deployment.reachVault();
        say('restore');
        await typeCommands(restore!, withoutToken, 'RESTORE\n');
        await untilHealthy(run);
        say('applications');
        // As after a failover.
        await typeCommands('npx strongroom list objects local | kubectl apply --dry-run=server -f -', withoutToken);
        await typeCommands(tenants!, { ...withoutToken, VAULT_TOKEN: await deployment.logInAs('ci-apply') });
        ok((await valuesInVault(run)).join() === before, 'Vault has other values');
        await apps.start();
        await synced(run);
        await run.kubectl('wait', 'externalsecrets', '--all', '-A', '--for=condition=Ready', '--timeout=5m');
        for (const [kind, file] of [
          ['externalsecrets', 'external-secrets'],
          ['applications', 'argocd-applications'],
        ] as const) {
          deepEqual(names(await run.kubectl('get', kind, '-A', '--output=json')), names(files[`${file}.yaml`]!));
        }
        return undefined;
      },
    ),
  ];
}
