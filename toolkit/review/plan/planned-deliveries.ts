import { type Copy, copiesOf } from '../../../checks/access/copies';
import { escaped, mapText } from '../../../constructs/terraform/templates';
import { UserError } from '../../../constructs/user-error';
import { customResources } from '../../../synth/custom-resources';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, blocks } from '../../../synth/terraform-json';
import type { Plan } from '../../clients/terraform';

type Facts = readonly (readonly [subject: string, text: string])[];

/** Lists new deliveries and deleted objects in a tenant's Helm release. It quotes only kinds and names from the state. */
export function plannedDeliveries(
  stack: SynthesizedStack,
  plan: Plan | undefined,
): { readonly gains: Facts; readonly losses: Facts } {
  const { change } =
    plan?.resource_changes?.find(({ address }) => address.startsWith('helm_release.deliveries_')) ?? {};
  if (!change || change.actions[0] === 'no-op') return { gains: [], losses: [] };
  const before = new SynthesizedStack(stack, {
    ...stack.json,
    resource: { helm_release: { deliveries: mapText(change.before ?? {}, escaped) } },
  });
  const copies = (one: SynthesizedStack) => copiesOf([one]).map(copyFact);
  const objects = (one: SynthesizedStack) => customResources([one]).map(deletionFact);
  try {
    return { gains: without(copies(stack), copies(before)), losses: without(objects(before), objects(stack)) };
  } catch {
    // The message can quote the state.
    return {
      gains: copies(stack),
      losses: [[`${stack.part}/deliveries`, 'has objects in its state that cannot be read']],
    };
  }
}

const without = (facts: Facts, others: Facts) =>
  facts.filter((fact) => !others.some((other) => other.join() === fact.join()));

const copyFact = ({ namespace, secret, path, fields, by }: Copy) =>
  [`namespace ${namespace}`, `gets ${fields.join(', ')} of ${path} as ${secret}, by ${by}`] as const;

function deletionFact({ kind, metadata }: Block) {
  const [{ namespace = 'cluster', name } = {}] = blocks(metadata);
  if (!/^\w+ [a-z\d-]+ [a-z\d.-]+$/.test(`${kind} ${namespace} ${name}`)) throw new UserError('not a name');
  return [`${namespace}/${name}`, `${kind} is deleted`] as const;
}
