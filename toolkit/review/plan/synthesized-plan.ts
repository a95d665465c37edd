import { isDeepStrictEqual } from 'node:util';
import { readdressed } from '../../../constructs/terraform/readdress';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks } from '../../../synth/terraform-json';
import type { Plan, ResourceChange } from '../../clients/terraform';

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
  const moves = before ? movesBetween(before, now) : new Map<string, string>();
  const moved = before && new SynthesizedStack(before, { ...readdressed(before.json, moves) });
  const [old, current] = [resourcesOf(moved), resourcesOf(now)];
  const origins = new Map([...moves].map(([from, to]) => [to, from]));
  const imports = new Map(blocks(now.json['import']).map(({ to, id }) => [to, String(id)]));
  const changes = [...new Set([...old.keys(), ...current.keys()])].map((address): ResourceChange => {
    const is = current.get(address);
    const id = old.has(address) ? undefined : imports.get(address);
    // Only Terraform can tell how an imported object differs.
    const was = id === undefined ? old.get(address) : is;
    const from = origins.get(address);
    const change = {
      before: was?.config ?? null,
      after: is?.config ?? null,
      after_unknown: {},
      ...(id !== undefined && { importing: { id } }),
    };
    const type = (is ?? was)!.type;
    const resource = { address, type, ...(from !== undefined && { previous_address: from }) };
    if (isDeepStrictEqual(change.before, change.after))
      return { ...resource, change: { ...change, actions: ['no-op'] } };
    const causes =
      was && is && !type.startsWith('vault_identity_')
        ? Object.keys(is.config).filter(
            (name) => replacing.test(name) && !isDeepStrictEqual(was.config[name], is.config[name]),
          )
        : [];
    const actions = !was ? ['create'] : !is ? ['delete'] : causes.length > 0 ? ['delete', 'create'] : ['update'];
    return { ...resource, change: { ...change, actions, replace_paths: causes.map((name) => [name]) } };
  });
  return { resource_changes: changes };
}

/** New addresses of the resources that the `moved` blocks of the later version move, by their earlier ones. */
function movesBetween(before: SynthesizedStack, now: SynthesizedStack): ReadonlyMap<string, string> {
  const renamed = now.allResources().flatMap(({ address }) => {
    const from = now.moves.history(address).find((one) => before.at(one));
    return from === undefined || from === address ? [] : [[from, address] as const];
  });
  return new Map(renamed);
}

/** Without the arguments that only order an apply. */
function resourcesOf(stack: SynthesizedStack | undefined) {
  return new Map(
    stack
      ?.allResources()
      .map(({ address, type, config: { depends_on: _, lifecycle: __, ...config } }) => [address, { type, config }]),
  );
}
