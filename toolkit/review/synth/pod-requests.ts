import { helmValues } from '../../../checks/guardrails/rules/helm-values';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { quantity } from '../../quantity';

/** What the scheduler reserves on nodes. */
export interface PodRequests {
  readonly cores: number;
  readonly memoryGiB: number;
}

/** Adds up what the pods of a stack's charts request. An agent on all nodes counts once. */
export function podRequests(stack: SynthesizedStack): PodRequests {
  const total = { cpu: 0, memory: 0 };
  for (const release of stack.resources('helm_release')) {
    const values = new Map(helmValues(release)?.map(({ path, value }) => [path, String(value)]));
    for (const [path, value] of values) {
      const [, part = '', resource] = /^(.*\.)?resources\.requests\.(cpu|memory)$/.exec(path) ?? [];
      if (resource) total[resource as keyof typeof total] += podsOf(part, values) * quantity(value);
    }
  }
  return { cores: total.cpu, memoryGiB: total.memory / 2 ** 30 };
}

/** Returns the nearest number of pods above a container. @param part Its path, with a dot at the end. */
function podsOf(part: string, values: ReadonlyMap<string, string>): number {
  const pods = ['replicas', 'replicaCount', 'ha.replicas'].map((name) => values.get(part + name)).find(Boolean);
  if (pods) return Number(pods);
  const above = part.replace(/[^.]*\.$/, '');
  // The number at the top is for the main program of a chart. Only Gatekeeper has the size of that elsewhere.
  return above || part === 'controllerManager.' ? podsOf(above, values) : 1;
}
