import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { podNames } from '../../../constructs/vault-server/names';
import { platform } from '../../../stacks/names';
import { type Kubectl, kubectlOf } from '../../clients/kubectl';
import type { VaultClient } from '../../clients/vault';
import { confirm } from '../../confirm';
import type { EnvironmentContext } from '../../context';
import { requireOwnVault } from '../../own-vault';
import { counted } from '../../text';
import { operatorClient, VaultPod } from '../roll/pods';
import { runSnapshotJob } from '../roll/roll';
import { removeNodes } from './fewer-nodes';
import { leaderAmong } from './raft-cluster';
import { Servers } from './servers';
import { resizing, resizingLines, volumeNames } from './size';

interface ResizeOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  /** Time that each step may take. */
  readonly timeoutSeconds: number;
}

export interface ResizeResult {
  readonly outcome: 'unchanged' | 'planned' | 'resized';
}

/** Does what an apply cannot: removes Vault nodes and grows volumes to the size that the program has, and sees new nodes join. */
export async function resize(
  context: EnvironmentContext,
  { dryRun, yes, timeoutSeconds }: ResizeOptions,
): Promise<ResizeResult> {
  const { environment, io } = context;
  requireOwnVault(environment, 'Its owner decides its size.');
  const { name, vault: size } = environment;
  const kubectl = await kubectlOf(context);
  const log = (line: string) => io.info(line);
  const servers = new Servers(kubectl, log, timeoutSeconds);
  const statefulSet = await servers.statefulSet();
  if (!statefulSet) {
    throw new UserError(`Vault has no StatefulSet. Create it: npx strongroom apply ${name} vault-server`);
  }
  const todo = resizing(size, statefulSet, await servers.claims());
  const unready = statefulSet.spec.replicas - (statefulSet.status?.readyReplicas ?? 0);
  const joining = unready > 0 ? [`wait until ${counted(unready, 'pod')} can serve, and repair a join that failed`] : [];
  const lines = [...joining, ...resizingLines(size, todo)];
  if (lines.length === 0) return { outcome: 'unchanged' };
  io.print([`This ${dryRun ? 'would' : 'will'}:`, ...lines].join('\n  '));
  if (dryRun) return { outcome: 'planned' };

  const removes = todo.leaving.length + todo.gone.length > 0;
  const vault = removes || unready > 0 ? operatorClient(context) : undefined;
  await requireAdministrator(environment, kubectl);
  if (!yes) {
    await confirm(io, {
      question: 'Resize Vault?',
      word: name,
      action: 'resized',
      withoutTerminal: 'To resize without a confirmation, add --yes.',
    });
  }
  if (vault) {
    const pods = podNames(statefulSet.spec.replicas).map((pod) => new VaultPod(pod, '', { kubectl, vault }));
    try {
      await requireOperator(
        await leaderAmong(pods).catch(({ message }: Error) => {
          throw new UserError(`Nothing was resized: ${message}. Repair it, then run this command again.`);
        }),
      );
      await servers.uncordon();
      if (removes) await runSnapshotJob(kubectl, log);
      await removeNodes({ servers, pods, gone: todo.gone, nodes: size.nodes, log });
    } finally {
      await Promise.all(pods.map((pod) => pod.close()));
    }
  }
  // A pod that has moved has new volumes, of the old size.
  const { growing, hasOldTemplates } = resizing(size, (await servers.statefulSet())!, await servers.claims());
  const gib = { data: size.dataGiB, audit: size.auditGiB };
  for (const volume of volumeNames) {
    await servers.grow(
      growing.filter((claim) => claim.volume === volume),
      gib[volume],
    );
  }
  if (hasOldTemplates) await servers.replaceTemplates(gib);
  return { outcome: 'resized' };
}

async function requireAdministrator({ cluster }: Environment, kubectl: Kubectl): Promise<void> {
  const needed = ['patch nodes', 'patch persistentvolumes', 'create statefulsets', 'delete persistentvolumeclaims'];
  for (const request of needed) {
    await kubectl.run('auth', 'can-i', ...request.split(' '), '-n', platform.vaultNamespace).catch(() => {
      throw new UserError(
        `Nothing was resized: you cannot ${request} in the cluster. Assume one of these roles: ${cluster.adminRoleArns.join(', ')}.`,
      );
    });
  }
}

/** Vault checks the token before it looks for the missing ID. */
async function requireOperator(leader: VaultClient): Promise<void> {
  const { status } = await leader.call('POST', 'sys/storage/raft/remove-peer', { body: {} });
  if (status === 403) throw new UserError('Nothing was resized: your token cannot remove nodes. Log in as operator.');
}
