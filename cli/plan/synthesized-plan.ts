import { isDeepStrictEqual } from 'node:util';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { blocks } from '../../synth/terraform-json';
import type { Plan, ResourceChange } from '../clients/terraform';

/** Arguments that most providers cannot change in place. */
const replacing =
  /^(name|role_name|bucket|backend|type|cidr_block|availability_zone|node_group_name|instance_types|ami_type|capacity_type)$/;

/**
 * Compares two versions of a stack, in the form of a Terraform plan. Of replacements, it finds the most frequent ones. It follows `moved` blocks. It has
 * no drift, and no values that are known after an apply.
 *
 * @param before Undefined for a new stack.
 */
export function synthesizedPlan(before: SynthesizedStack | undefined, now: SynthesizedStack): Plan {
  const [old, current] = [resourcesOf(before), resourcesOf(now)];
  for (const { from, to } of blocks(now.json['moved'])) {
    const resource = old.get(String(from));
    if (!resource || old.has(String(to))) continue;
    old.delete(String(from));
    old.set(String(to), resource);
  }
  const changes = [...new Set([...old.keys(), ...current.keys()])].map((address): ResourceChange => {
    const [was, is] = [old.get(address), current.get(address)];
    const change = { before: was?.config ?? null, after: is?.config ?? null, after_unknown: {} };
    const type = (is ?? was)!.type;
    if (isDeepStrictEqual(change.before, change.after))
      return { address, type, change: { ...change, actions: ['no-op'] } };
    const causes =
      was && is && !type.startsWith('vault_identity_')
        ? Object.keys(is.config).filter(
            (name) => replacing.test(name) && !isDeepStrictEqual(was.config[name], is.config[name]),
          )
        : [];
    const actions = !was ? ['create'] : !is ? ['delete'] : causes.length > 0 ? ['delete', 'create'] : ['update'];
    return { address, type, change: { ...change, actions, replace_paths: causes.map((name) => [name]) } };
  });
  return { resource_changes: changes };
}

function resourcesOf(stack: SynthesizedStack | undefined) {
  return new Map(stack?.allResources().map((resource) => [resource.address, resource]));
}
