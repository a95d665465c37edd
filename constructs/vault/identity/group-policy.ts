import { DataVaultIdentityGroup } from '@cdktf/provider-vault/lib/data-vault-identity-group';
import { IdentityGroup } from '@cdktf/provider-vault/lib/identity-group';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { checkArgument } from '../arguments';
import { vaultName } from '../formats';
import { aPrincipal, type Principal } from '../principal';

export interface GroupPolicyProps {
  /**
   * Name of a {@link PersonaGroup}. Those of the platform are `admin`, `security`, `auditor`, `operator` and `developer`. The group must exist when
   * this stack is planned.
   */
  readonly group: string;
}

const schema = z.strictObject({ group: vaultName } satisfies PropSchemas<GroupPolicyProps>);

/**
 * Gives the policy of `principal` to the people of a persona, from the stack of a tenant.
 *
 * It creates a group with this policy, and makes the persona's group its member. The persona's own group stays unchanged, so that stacks cannot
 * overwrite each other's policies.
 *
 * @example
 * kv.grantSeed(principal);
 * new GroupPolicy(principal, { group: 'operator' });
 */
export class GroupPolicy extends Construct {
  constructor(principal: Principal, props: GroupPolicyProps) {
    checkArgument('GroupPolicy', 'principal', aPrincipal, principal);
    checkProps(principal, schema, props);
    super(principal, newId(principal, `Group-${props.group}`, z.string(), 'group'));
    const persona = new DataVaultIdentityGroup(this, 'Found', { groupName: props.group });
    new IdentityGroup(this, 'Resource', {
      name: `${principal.policyName}-${props.group}`,
      type: 'internal',
      policies: [principal.policyName],
      memberGroupIds: [persona.id],
    });
  }
}
