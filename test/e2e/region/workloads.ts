import type { ListrTask } from 'listr2';
import { releaseName } from '../../../constructs/vault-server/names';
import { platform } from '../../../stacks/names';
import { blocks } from '../../../synth/terraform-json';
import { type KubernetesObject, trueCondition } from '../../../toolkit/clients/kubectl';
import { poll } from '../../../toolkit/poll';
import { typeCommands } from '../../drills/type-commands';
import type { Results } from '../results';
import { tryConnections } from './connections';
import { untilHealthy } from './nodes';
import type { RegionRun } from './region-run';
import { tokenOf } from './runbooks';
import { whileWriting } from './writer';

const { vaultNamespace: namespace } = platform;

/** Everything that runs in pods, and what it can connect to. */
export function workloads(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check('network policies allow these connections, and refuse those that are almost the same', () =>
      tryConnections(run.region, run.stacks),
    ),
    results.check('every Deployment can be restarted', () => restartDeployments(run)),
    results.check('strongroom roll restarts the pods of Vault while a client writes', async () => {
      const before = await podsOf(run);
      // As a new version of the chart does.
      const changed = { spec: { template: { metadata: { annotations: { changed: new Date().toISOString() } } } } };
      await run.kubectl(
        'patch',
        'statefulset',
        '--namespace',
        namespace,
        releaseName,
        '--patch',
        JSON.stringify(changed),
      );
      const env = { ...run.deployment.variables, VAULT_TOKEN: await tokenOf(run, 'operator') };
      const result = await whileWriting(run, async () => {
        await typeCommands(`npx strongroom roll ${run.environment.name}`, env);
        await untilHealthy(run);
      });
      const after = await podsOf(run);
      const kept = before.filter((uid) => after.includes(uid));
      if (kept.length > 0) throw new Error(`${kept.length} pods were not restarted`);
      return result;
    }),
  ];
}

/** Restarts them one after the other. @returns their names */
export async function restartDeployments(run: RegionRun): Promise<string> {
  const list = '--output=jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}{"\\n"}{end}';
  const names = (await run.kubectl('get', 'deployments', '--all-namespaces', list)).trim().split('\n');
  for (const name of names) {
    const [own = '', deployment = ''] = name.split('/');
    await run.kubectl('rollout', 'restart', '--namespace', own, `deployment/${deployment}`);
    await run.kubectl('rollout', 'status', '--namespace', own, `deployment/${deployment}`, '--timeout=10m');
  }
  return names.join(', ');
}

/** Runs before other checks change Vault by hand, which the compliance job would report. */
export function cronJobs(run: RegionRun, results: Results): ListrTask {
  return results.check('every CronJob starts by itself, and completes', async () => {
    const jobs = run.stacks
      .flatMap((stack) => stack.resources('kubernetes_cron_job_v1'))
      .map(({ config }) => blocks(config['metadata'])[0]!);
    await Promise.all(jobs.map((job) => startsByItself(run, String(job['namespace']), String(job['name']))));
    return jobs.map(({ name }) => name).join(', ');
  });
}

/** UIDs of the pods of Vault. */
async function podsOf(run: RegionRun): Promise<readonly string[]> {
  const uids = '--output=jsonpath={.items[*].metadata.uid}';
  return (await run.kubectl('get', 'pods', '--namespace', namespace, '--selector=component=server', uids)).split(' ');
}

interface Job extends KubernetesObject {
  readonly metadata: KubernetesObject['metadata'] & { readonly ownerReferences?: readonly { readonly name: string }[] };
}

/** Sets the schedule of a CronJob to every minute, until one of its jobs has ended. @throws Error if it has failed */
async function startsByItself(run: RegionRun, own: string, name: string): Promise<void> {
  const [cronJob, schedule] = [
    ['--namespace', own, `cronjob/${name}`],
    (value: string) => JSON.stringify({ spec: { schedule: value } }),
  ];
  const before = await run.kubectl('get', ...cronJob, '--output=jsonpath={.spec.schedule}');
  const jobs = async () => {
    const { items }: { items: readonly Job[] } = JSON.parse(
      await run.kubectl('get', 'jobs', '--namespace', own, '--output=json'),
    );
    return items.filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.name === name));
  };
  const old = (await jobs()).map(({ metadata }) => metadata.uid);
  await run.kubectl('patch', ...cronJob, '--patch', schedule('* * * * *'));
  try {
    const ended = await poll(
      async () => {
        const started = (await jobs()).filter(({ metadata }) => !old.includes(metadata.uid));
        for (const job of started) {
          const end = trueCondition(job, 'Complete') ?? trueCondition(job, 'Failed');
          if (end) return { ...end, job: job.metadata.name };
        }
        return `${name} started ${started.length} jobs, and none has ended`;
      },
      900,
      2,
    );
    if (typeof ended === 'string') throw new Error(ended);
    if (ended.type === 'Failed') {
      const logs = await run.kubectl('logs', '--namespace', own, `job/${ended.job}`, '--all-containers', '--tail=5');
      throw new Error(`${ended.job}: ${ended.message}\n${logs}`);
    }
  } finally {
    await run.kubectl('patch', ...cronJob, '--patch', schedule(before));
  }
}
