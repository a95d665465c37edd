import type { ListrTask } from 'listr2';
import { blocksOf } from '../../drills/disaster-recovery';
import { typeCommands } from '../../drills/type-commands';
import type { Results } from '../results';
import { untilHealthy } from './nodes';
import type { RegionRun } from './region-run';
import { whileWriting } from './writer';

/** The commands of docs/operation/disaster-recovery.md, on pods and volumes. */
export function disasterRecovery(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check('a node of Vault loses its volume: it gets a new one, and joins again', () =>
      whileWriting(run, async () => {
        const [emptying] = blocksOf('A node does not join after a restore', 1, 'sh pods');
        await typeCommands(emptying!, run.deployment.variables);
        await untilHealthy(run);
      }),
    ),
  ];
}
