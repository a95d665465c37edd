import { colour } from '../../../cli/terminal/colour';
import { versionsOf } from '../../../config/versions-of';
import { snapshotJobName } from '../../../constructs/snapshots/snapshot-job';
import { UserError } from '../../../constructs/user-error';
import { platform } from '../../../stacks/names';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { type Kubectl, type KubernetesObject, kubectlOf, trueCondition } from '../../clients/kubectl';
import { locate } from '../../clients/vault-connection';
import { requireOwnVault } from '../../own-vault';
import { poll } from '../../poll';
import { counted } from '../../text';
import { findPods } from './pods';
import { planRestart, rollingRestart } from './rolling-restart';

interface RollOptions {
  readonly dryRun?: boolean;
  readonly limit: string;
}

export async function roll(name: string, { dryRun, limit }: RollOptions): Promise<void> {
  const timeoutSeconds = Number(limit);
  if (!Number.isInteger(timeoutSeconds) || timeoutSeconds < 1) {
    throw new UserError(`--limit cannot be '${limit}'. Use a whole number of seconds, for example 180.`);
  }
  const { environment, stacks } = synthesizeOne(name);
  requireOwnVault(environment, 'Its owner restarts and upgrades it.');
  const { ca, token } = locate(stacks);
  if (!token) throw new UserError('VAULT_TOKEN is not set. Log in to Vault as operator, and set it to your token.');
  const kubectl = await kubectlOf(ambient(environment));
  const { tag: version } = versionsOf(environment).images.vault;
  const nodes = await findPods({ kubectl, token, version, ...(ca && { ca }) });
  const log = (line: string) => console.error(line);
  try {
    if (dryRun) {
      const { pending, health } = await planRestart({ nodes, version, log, timeoutSeconds });
      const names = pending.map((node) => node.name);
      console.log(names.length > 0 ? `Would restart ${names.join(', ')}, in this order.` : upToDate);
      console.log(`${health.leader.name} is the leader. ${counted(health.failureTolerance, 'node')} can fail.`);
      return;
    }
    const takeSnapshot = () => runSnapshotJob(kubectl, log);
    const restarted = await rollingRestart({ nodes, version, takeSnapshot, log, timeoutSeconds });
    console.log(restarted.length > 0 ? colour.green(`Restarted ${restarted.join(', ')}.`) : upToDate);
  } finally {
    await Promise.all(nodes.map((node) => node.close()));
  }
}

const upToDate = 'All nodes run the deployed version and configuration.';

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
