import { UserError } from '../../user-error';
import type { HclValue } from './hcl';
import { namesOf, nested, secondsOf, textOf, type Values, valuesOf } from './hcl-values';
import type { Capability, ControlGroup, ControlGroupFactor } from './rule';

export function controlGroupOf(value: HclValue, capabilities: readonly string[]): ControlGroup {
  const { factor, ttl } = childrenOf(value);
  const blocks = factor?.kind === 'object' ? factor.items : [];
  const factors = blocks.map((item) => factorOf(item.keys[0]!, nested(item), capabilities));
  if (factors.length === 0) throw new UserError('no control group factors provided. Write factor "…" { … }.');
  return { ...(ttl && { ttlSeconds: Math.max(0, secondsOf(ttl, 'control_group ttl')) }), factors };
}

function factorOf(name: string, value: HclValue, capabilities: readonly string[]): ControlGroupFactor {
  const values = childrenOf(value);
  const identity = childrenOf(values['identity']);
  const [groupNames, groupIds] = [namesOf(identity, 'group_names'), namesOf(identity, 'group_ids')];
  const approvals = Number(textOf(identity, 'approvals').approvals ?? 0);
  if (!(approvals > 0) || groupNames.length + groupIds.length === 0)
    throw new UserError(`factor "${name}" must provide an identity with groups and approvals > 0.`);
  const controlled = namesOf(values, 'controlled_capabilities');
  const foreign = controlled.find((capability) => !capabilities.includes(capability));
  if (foreign !== undefined)
    throw new UserError(`factor "${name}" controls ${foreign}, which is not a capability of the stanza.`);
  return {
    name,
    ...(groupNames.length > 0 && { groupNames }),
    ...(groupIds.length > 0 && { groupIds }),
    approvals,
    ...(controlled.length > 0 && { controlledCapabilities: controlled as readonly Capability[] }),
  };
}

function childrenOf(value: HclValue | undefined): Values {
  if (value && value.kind !== 'object') throw new UserError('expected a block { … } in control_group.');
  return valuesOf(value?.items ?? []);
}
