// Compares the size of Vault in the program with that in the cluster.

import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { podNames } from '../../../constructs/vault-server/names';
import { quantity } from '../../quantity';

export const volumeNames = ['data', 'audit'] as const;
export type VolumeName = (typeof volumeNames)[number];

export interface StatefulSet {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Readonly<Record<'name' | 'namespace', string> & Record<'labels' | 'annotations', object>>;
  readonly spec: {
    readonly replicas: number;
    readonly volumeClaimTemplates: readonly {
      readonly metadata: { readonly name: VolumeName };
      readonly spec: { readonly resources: { readonly requests: { readonly storage: string } } };
    }[];
  };
  readonly status?: { readonly readyReplicas?: number };
}

/** A PersistentVolumeClaim of a Vault pod. */
export interface Claim {
  readonly name: string;
  readonly uid: string;
  readonly pod: string;
  readonly volume: VolumeName;
  /** Name of its PersistentVolume. */
  readonly bound: string | undefined;
  readonly requestedGiB: number;
  readonly actualGiB: number;
  /** Why it does not grow. */
  readonly problem: string | undefined;
}

type Size = Pick<Environment['vault'], 'nodes' | 'dataGiB' | 'auditGiB'>;

/** What must happen in the cluster before an apply can complete a new size. */
export interface Resizing {
  /** Pods that leave, in this order. */
  readonly leaving: readonly string[];
  /** Pods that are gone, and still have volumes. */
  readonly gone: readonly string[];
  /** Claims that are too small, of the pods that stay. */
  readonly growing: readonly Claim[];
  /** Whether the StatefulSet has other sizes for new pods. */
  readonly hasOldTemplates: boolean;
}

/** @throws UserError if a volume would have to shrink. */
export function resizing(size: Size, { spec }: StatefulSet, claims: readonly Claim[]): Resizing {
  const gib = (volume: VolumeName) => size[`${volume}GiB`];
  const [present, staying] = [podNames(spec.replicas), podNames(Math.min(spec.replicas, size.nodes))];
  const kept = claims.filter(({ pod }) => staying.includes(pod));
  const larger = kept.find(({ volume, requestedGiB }) => requestedGiB > gib(volume));
  if (larger) {
    const { volume, name, requestedGiB } = larger;
    throw new UserError(
      `vault.${volume}GiB: ${gib(volume)} is less than the ${requestedGiB} GiB of ${name}, and a volume cannot shrink. Use ${Math.ceil(requestedGiB)} or more.`,
    );
  }
  return {
    leaving: present.slice(size.nodes).toReversed(),
    gone: [...new Set(claims.map(({ pod }) => pod))].filter((pod) => !present.includes(pod)),
    growing: kept.filter(({ volume, actualGiB, requestedGiB }) => Math.min(actualGiB, requestedGiB) < gib(volume)),
    hasOldTemplates: spec.volumeClaimTemplates.some(
      ({ metadata, spec }) => gibOf(spec.resources.requests.storage) !== gib(metadata.name),
    ),
  };
}

/** A line for each part of a resizing. None if there is nothing to do. */
export function resizingLines(size: Size, { leaving, gone, growing, hasOldTemplates }: Resizing): readonly string[] {
  return [
    ...gone.map((pod) => `remove what is left of ${pod}`),
    ...leaving.map((pod) => `remove ${pod} from the Raft cluster, and delete its data volume`),
    ...growing.map(({ name, volume, actualGiB }) => `grow ${name} from ${actualGiB} to ${size[`${volume}GiB`]} GiB`),
    ...(hasOldTemplates ? ['give the StatefulSet the new sizes, without a restart'] : []),
  ];
}

/** Converts a quantity of Kubernetes, such as `20Gi`, `1Ti` or `500M`. */
export function gibOf(storage: string): number {
  return quantity(storage) / 2 ** 30;
}

/**
 * A volume stays in its zone, and fewer servers get fewer nodes in each zone. So the pods that stay must be spread evenly.
 *
 * @param ofPods Zone of each pod that stays, by ordinal.
 * @returns the pod that has to move next, if any.
 */
export function nextMove(ofPods: readonly string[], all: readonly string[]): { pod: string; zone: string } | undefined {
  const count = (zone: string) => ofPods.filter((one) => one === zone).length;
  const byCount = all.toSorted((a, b) => count(a) - count(b));
  const [emptiest, fullest] = [byCount[0]!, byCount.at(-1)!];
  if (count(fullest) - count(emptiest) <= 1) return undefined;
  return { pod: podNames(ofPods.length)[ofPods.lastIndexOf(fullest)]!, zone: emptiest };
}
