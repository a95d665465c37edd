// Finds the rules that the stacks attach to identity groups, before they are synthesized.
import { DataVaultIdentityGroup } from '@cdktf/provider-vault/lib/data-vault-identity-group';
import { IdentityGroup } from '@cdktf/provider-vault/lib/identity-group';
import type { TerraformResource } from 'cdktf';
import type { IConstruct } from 'constructs';
import { Acl, type MergedRule } from '../constructs/vault/acl/acl';
import { parse } from '../constructs/vault/acl/parse';
import type { PolicyRule } from '../constructs/vault/acl/rule';
import { Principal } from '../constructs/vault/principal';
import { inputsOf, type ResourceReader, vaultResourcesIn } from './resource-reader';

/** Returns the rules that the members of a persona's group have besides the persona's own policy. */
export type GroupRules = (group: string) => readonly MergedRule[];

export function groupRulesIn(constructs: readonly IConstruct[]): GroupRules {
  const rulesByPolicy = new Map<string | undefined, () => readonly PolicyRule[]>();
  const groups: { name: string | undefined; members: (string | undefined)[]; policies: string[] }[] = [];
  for (const { resource, reader } of vaultResourcesIn(constructs)) {
    const { type, argument } = inputsOf(resource);
    const list = (name: string): readonly unknown[] => [argument(name) ?? []].flat();
    if (type === 'vault_policy') rulesByPolicy.set(reader.text(argument('name')), () => rulesOf(resource, reader));
    if (!/^vault_identity_group(_policies|_member_group_ids)?$/.test(type)) continue;
    groups.push({
      name: reader.text(argument('name')) ?? groupName(argument('group_id'), reader),
      members: list('member_group_ids').map((id) => groupName(id, reader)),
      policies: list('policies').flatMap((policy) => reader.text(policy) ?? []),
    });
  }
  return (group) => {
    const above = new Set([group]);
    for (const member of above)
      for (const { name, members } of groups) if (name && members.includes(member)) above.add(name);
    const attached = groups.flatMap(({ name, policies }) => (name && above.has(name) ? policies : []));
    const rules = attached.filter((name) => name !== group).flatMap((name) => rulesByPolicy.get(name)?.() ?? []);
    return new Acl([{ name: group, rules }]).rules;
  };
}

function groupName(id: unknown, reader: ResourceReader): string | undefined {
  const group = reader.referredBy(id);
  if (group instanceof IdentityGroup) return reader.text(group.nameInput);
  return group instanceof DataVaultIdentityGroup ? reader.text(group.groupNameInput) : undefined;
}

function rulesOf(policy: TerraformResource, reader: ResourceReader): readonly PolicyRule[] {
  const { scope, id } = policy.node;
  if (scope instanceof Principal && id === 'Policy') return scope.grants.map(({ rule }) => rule);
  try {
    return parse(reader.text(inputsOf(policy).argument('policy')) ?? '').rules;
  } catch {
    // Only Terraform can compute the text, or Vault refuses it.
    return [];
  }
}
