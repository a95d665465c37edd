import { versionsOf } from '../../../config/versions-of';
import { snapshotJobName } from '../../../constructs/snapshots/snapshot-job';
import { UserError } from '../../../constructs/user-error';
import { platform } from '../../../stacks/names';
import { type Kubectl, type KubernetesObject, kubectlOf, trueCondition } from '../../clients/kubectl';
import type { EnvironmentContext } from '../../context';
import { requireOwnVault } from '../../own-vault';
import { poll } from '../../poll';
import { findPods, operatorClient } from './pods';
import { planRestart, rollingRestart } from './rolling-restart';

interface RollOptions {
  readonly dryRun?: boolean;
  /** Time that a node may take to become healthy again. */
  readonly timeoutSeconds: number;
}

/** Nodes are listed in the order of their restart. */
export type RollResult =
  | { readonly outcome: 'rolled'; readonly restarted: readonly string[] }
  | {
      readonly outcome: 'planned';
      readonly pending: readonly string[];
      readonly leader: string;
      readonly failureTolerance: number;
    };

/** Restarts the nodes of Vault that do not run the deployed version and configuration, one at a time. */
export async function roll(context: EnvironmentContext, { dryRun, timeoutSeconds }: RollOptions): Promise<RollResult> {
  const { environment, io } = context;
  requireOwnVault(environment, 'Its owner restarts and upgrades it.');
  const vault = operatorClient(context);
  const kubectl = await kubectlOf(context);
  const { tag: version } = versionsOf(environment).images.vault;
  const nodes = await findPods({ kubectl, vault, version });
  const log = (line: string) => io.info(line);
  try {
    if (dryRun) {
      const { pending, health } = await planRestart({ nodes, version, log, timeoutSeconds });
      const { leader, failureTolerance } = health;
      return { outcome: 'planned', pending: pending.map(({ name }) => name), leader: leader.name, failureTolerance };
    }
    const takeSnapshot = () => runSnapshotJob(kubectl, log);
    const restarted = await rollingRestart({ nodes, version, takeSnapshot, log, timeoutSeconds });
    return { outcome: 'rolled', restarted };
  } finally {
    await Promise.all(nodes.map((node) => node.close()));
  }
}

/**
 * Runs the scheduled snapshot job now, so that the operator needs no permission to read snapshots.
 *
 * @param log Receives the status every `logSeconds`.
 * @returns the name of the job.
 * @throws UserError if the job fails, or takes longer than half an hour.
 */
export async function runSnapshotJob(kubectl: Kubectl, log: (line: string) => void, logSeconds = 30): Promise<string> {
  const { vaultNamespace: namespace } = platform;
  const start = Date.now();
  const job = `${snapshotJobName}-before-roll-${new Date(start).toISOString().replace(/\D/g, '').slice(0, 14)}`;
  await kubectl.run('-n', namespace, 'create', 'job', job, `--from=cronjob/${snapshotJobName}`);
  log(`Taking a snapshot: waiting for job ${job}`);
  while (Date.now() - start < 30 * 60_000) {
    const ended = await poll(
      async () => {
        const object = await kubectl.get<Job>('-n', namespace, 'job', job);
        const { active = 0, ready = 0 } = object.status ?? {};
        const failed = trueCondition(object, 'Failed');
        return failed ?? trueCondition(object, 'Complete') ?? `${active} active pods, ${ready} ready`;
      },
      logSeconds,
      1,
    );
    if (typeof ended === 'string') log(`Waiting for job ${job}: ${ended}`);
    else if (ended.type === 'Complete') return job;
    else throw new UserError(`Nothing was restarted: the snapshot job ${job} failed: ${ended.message}.`);
  }
  throw new UserError(`Nothing was restarted: the snapshot job ${job} still runs after 30 min.`);
}

interface Job extends KubernetesObject {
  readonly status?: KubernetesObject['status'] & { readonly active?: number; readonly ready?: number };
}
