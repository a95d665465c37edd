import { CAPABILITIES, type Capability, type PolicyRule } from './rule';

/**
 * Operation of a request. A write is `create` if its endpoint checks for existence and the path does not exist yet, else `update`. Revoke,
 * renew and rollback require `update`. Help is always allowed.
 */
export type Operation = Exclude<Capability, 'sudo'> | 'revoke' | 'renew' | 'rollback' | 'help';

export const operations: readonly Operation[] = [
  ...CAPABILITIES.filter((capability) => capability !== 'sudo'),
  ...(['revoke', 'renew', 'rollback', 'help'] as const),
];

/** Returns the operations that a rule grants. */
export function operationsIn({ capabilities }: PolicyRule): readonly Operation[] {
  return capabilities.filter((capability) => capability !== 'sudo' && capability !== 'deny');
}
