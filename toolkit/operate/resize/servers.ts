import { UserError } from '../../../constructs/user-error';
import { folders, releaseName } from '../../../constructs/vault-server/names';
import { platform } from '../../../stacks/names';
import { type Kubectl, type KubernetesObject, trueCondition } from '../../clients/kubectl';
import { poll } from '../../poll';
import type { RaftNode } from '../roll/rolling-restart';
import { type Claim, gibOf, type StatefulSet, type VolumeName, volumeNames } from './size';

const inVault = ['-n', platform.vaultNamespace] as const;
const zoneLabel = 'topology.kubernetes.io/zone';
/** Marks the nodes that are cordoned for a move, so that the next run finds them after an interruption. */
const cordonLabel = 'strongroom/cordoned';

/** Vault's StatefulSet with its pods and volumes. */
export class Servers {
  /** @param seconds Time that Kubernetes may take for each step. */
  constructor(
    private readonly kubectl: Pick<Kubectl, 'run' | 'create'>,
    private readonly log: (line: string) => void,
    private readonly seconds: number,
  ) {}

  async statefulSet(): Promise<StatefulSet | undefined> {
    const text = await this.kubectl.run('get', ...inVault, 'statefulset', releaseName, '--ignore-not-found', '-ojson');
    return text.trim() ? JSON.parse(text) : undefined;
  }

  /** Those of all pods that the StatefulSet has, or has had. */
  async claims(): Promise<readonly Claim[]> {
    const all = await this.get<{ readonly items: readonly ClaimObject[] }>(...inVault, 'persistentvolumeclaims');
    return all.items.flatMap((claim) => {
      const { metadata, spec, status } = claim;
      const [, volume, pod] =
        new RegExp(`^(${volumeNames.join('|')})-(${releaseName}-\\d+)$`).exec(metadata.name) ?? [];
      if (!pod) return [];
      const requestedGiB = gibOf(spec.resources.requests.storage);
      // The file system of a volume that no pod uses grows when it is mounted.
      const isGrown = !spec.volumeName || trueCondition(claim, 'FileSystemResizePending');
      const actualGiB = isGrown ? requestedGiB : gibOf(status?.capacity?.storage ?? '0');
      const problem = status?.conditions?.find(({ message }) => message)?.message;
      const { name, uid } = metadata;
      return { name, uid, pod, volume: volume as VolumeName, bound: spec.volumeName, requestedGiB, actualGiB, problem };
    });
  }

  /** Lets the volumes grow while their pods run. */
  async grow(claims: readonly Claim[], gib: number): Promise<void> {
    const patch = JSON.stringify({ spec: { resources: { requests: { storage: `${gib}Gi` } } } });
    for (const { name } of claims) {
      await this.kubectl.run(...inVault, 'patch', 'persistentvolumeclaim', name, '--patch', patch);
      await this.until(async () => {
        const claim = (await this.claims()).find((one) => one.name === name)!;
        return claim.actualGiB >= gib ? claim : `${name} has ${claim.actualGiB} GiB (${claim.problem ?? 'growing'})`;
      });
      this.log(`${name}: ${gib} GiB`);
    }
  }

  /** Kubernetes refuses to change the templates of claims, so it gets a new StatefulSet. That one adopts the running pods. */
  async replaceTemplates(gib: Readonly<Record<VolumeName, number>>): Promise<void> {
    const { apiVersion, kind, metadata, spec } = (await this.statefulSet())!;
    const { name, namespace, labels, annotations } = metadata;
    const volumeClaimTemplates = spec.volumeClaimTemplates.map((one) => ({
      ...one,
      spec: { ...one.spec, resources: { requests: { storage: `${gib[one.metadata.name]}Gi` } } },
    }));
    await this.kubectl.run(...inVault, 'delete', 'statefulset', name, '--cascade=orphan');
    const again = { name, namespace, labels, annotations };
    await this.kubectl.create({ apiVersion, kind, metadata: again, spec: { ...spec, volumeClaimTemplates } });
  }

  /** Removes the last pod. Resolves when it has ended. */
  async scaleTo(replicas: number): Promise<void> {
    await this.kubectl.run(...inVault, 'scale', 'statefulset', releaseName, `--replicas=${replicas}`);
    const pod = `${releaseName}-${replicas}`;
    await this.until(async () =>
      (await this.kubectl.run('get', ...inVault, 'pod', pod, '--ignore-not-found', '-oname'))
        ? `${pod} still runs`
        : {},
    );
  }

  /**
   * Deletes the claims of a pod that has left the Raft cluster: it could never join again with its data. The audit volume stays, because
   * its last lines may not be in S3.
   */
  async discardVolumes(pod: string): Promise<void> {
    const deleted = JSON.stringify({ spec: { persistentVolumeReclaimPolicy: 'Delete' } });
    for (const { name, volume, bound } of (await this.claims()).filter((claim) => claim.pod === pod)) {
      if (bound && volume === 'data') await this.kubectl.run('patch', 'persistentvolume', bound, '--patch', deleted);
      await this.kubectl.run(...inVault, 'delete', 'persistentvolumeclaim', name, '--wait=false');
      if (bound && volume === 'audit') this.log(`${pod}: its audit log stays in the volume ${bound}`);
    }
  }

  /** Returns the zone of each pod, and all zones that have nodes for Vault. */
  async zonesOf(pods: readonly string[]): Promise<{ readonly ofPods: string[]; readonly all: string[] }> {
    return this.until(async () => {
      const zones = new Map((await this.nodes()).map(({ metadata }) => [metadata.name, metadata.labels![zoneLabel]!]));
      const ofPods = [];
      for (const pod of pods) {
        const zone = zones.get((await this.get<Pod>(...inVault, 'pod', pod)).spec.nodeName ?? '');
        if (!zone) return `${pod} has no node`;
        ofPods.push(zone);
      }
      return { ofPods, all: [...new Set(zones.values())].sort() };
    });
  }

  /** Starts a pod that has left the Raft cluster in another zone, with empty volumes. */
  async move(pod: string, zone: string): Promise<void> {
    const cordon = JSON.stringify({ metadata: { labels: { [cordonLabel]: 'true' } }, spec: { unschedulable: true } });
    const old = (await this.claims()).filter((claim) => claim.pod === pod).map(({ uid }) => uid);
    try {
      for (const { metadata, spec } of await this.nodes()) {
        if (metadata.labels![zoneLabel] === zone || spec.unschedulable) continue;
        await this.kubectl.run('patch', 'node', metadata.name, '--patch', cordon);
      }
      await this.discardVolumes(pod);
      await this.kubectl.run(...inVault, 'delete', 'pod', pod, '--timeout=110s');
      await this.until(async () =>
        (await this.claims()).some(({ uid }) => old.includes(uid)) ? `${pod} still has its volumes` : {},
      );
      await this.zonesOf([pod]);
    } finally {
      await this.uncordon();
    }
  }

  /** The pod keeps its data, and gets newer entries from the leader. */
  async restartWithoutLog(pod: RaftNode): Promise<void> {
    await this.kubectl.run(
      ...inVault,
      'exec',
      pod.name,
      '-c',
      releaseName,
      '--',
      'rm',
      '-f',
      `${folders.data}/raft/raft.db`,
    );
    await pod.restart();
  }

  /** Undoes the cordons of {@link move}. */
  async uncordon(): Promise<void> {
    const patch = JSON.stringify({ metadata: { labels: { [cordonLabel]: null } }, spec: { unschedulable: null } });
    for (const { metadata } of await this.nodes()) {
      if (metadata.labels?.[cordonLabel]) await this.kubectl.run('patch', 'node', metadata.name, '--patch', patch);
    }
  }

  /** @throws UserError with the last reason, if `check` has no result in time. */
  async until<T extends object>(check: () => Promise<T | string>): Promise<T> {
    const result = await poll(check, this.seconds, 1);
    if (typeof result !== 'string') return result;
    throw new UserError(`Stopped after ${this.seconds} s: ${result}. Repair that, then run this command again.`);
  }

  private async get<T>(...args: readonly string[]): Promise<T> {
    return JSON.parse(await this.kubectl.run('get', ...args, '-ojson'));
  }

  private async nodes(): Promise<readonly Node[]> {
    return (await this.get<{ readonly items: readonly Node[] }>('nodes', '--selector=dedicated=vault')).items;
  }
}

interface ClaimObject extends KubernetesObject {
  readonly spec: {
    readonly volumeName?: string;
    readonly resources: { readonly requests: { readonly storage: string } };
  };
  readonly status?: KubernetesObject['status'] & { readonly capacity?: { readonly storage: string } };
}

interface Pod {
  readonly spec: { readonly nodeName?: string };
}

interface Node extends KubernetesObject {
  readonly spec: { readonly unschedulable?: boolean };
}
