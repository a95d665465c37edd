import type { ListrTask } from 'listr2';
import { snapshotJobName } from '../../../constructs/snapshots/snapshot-job';
import { platform } from '../../../stacks/names';
import { openSnapshot } from '../../../toolkit/operate/snapshot/archive';
import { SnapshotStore } from '../../../toolkit/operate/snapshot/store';
import { targetOf } from '../../context';
import type { Results } from '../results';
import type { RegionRun } from './region-run';

export function snapshots(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check('snapshot: the job logs in as its service account, saves, checks and uploads', async () => {
      const namespace = `--namespace=${platform.vaultNamespace}`;
      await run.kubectl('create', 'job', 'snapshot-now', namespace, `--from=cronjob/${snapshotJobName}`);
      await run.kubectl('wait', 'job/snapshot-now', namespace, '--for=condition=Complete', '--timeout=10m');
      const { archive, cluster } = await SnapshotStore.of(targetOf(run.environment)).read('latest');
      if (!cluster?.id) throw new Error('the snapshot does not say which cluster it is of');
      return `index ${(await openSnapshot(archive)).index}, of cluster '${cluster.name}'`;
    }),
  ];
}
