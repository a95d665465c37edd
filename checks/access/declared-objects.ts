import { mapText } from '../../constructs/terraform/templates';
import { Acl, type Policy } from '../../constructs/vault/acl/acl';
import { vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { roleAt } from '../../constructs/vault/internal/kinds/role-at';
import { References } from '../../synth/references';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { type Block, blocks } from '../../synth/terraform-json';
import { canonical, mountObject, roleSettings, type VaultObject } from '../comparison/objects';
import { nodesOf } from './groups';
import { roleLoginsOf } from './logins';
import { endpointBody, policiesIn } from './method-logins';
import { builtInMounts, type Mount, mountFor, mountsOf } from './mounts';
import { policiesOf } from './principals';
import { limitsOf } from './report';

/** Returns the objects that stacks declare in Vault. It leaves out those whose names only Terraform can compute. */
export function declaredObjects(stacks: readonly SynthesizedStack[]): readonly VaultObject[] {
  const existing = stacks.flatMap(existingAuthMethods);
  const mounts = mountsOf(stacks);
  const methods = [...existing, ...mounts].filter(({ path }) => path.startsWith('auth/'));
  const authTypes = new Map(methods.map(({ path, type }) => [path.slice('auth/'.length), type]));
  return [
    ...[...policiesOf(stacks).values()].map((policy) => policyObject(policy)),
    ...existing.map(({ path }): VaultObject => ({ kind: 'mount', name: path })),
    ...mounts.filter((mount) => !builtInMounts.includes(mount)).map(({ path, type }) => mountObject(path, type)),
    ...stacks.flatMap((stack) => rolesOf(stack, authTypes)),
    ...identitiesOf(stacks),
  ].filter(({ name }) => !name.includes('${'));
}

/** Returns a policy with one setting for each path. @param pathOf Changes the path of each rule. */
export function policyObject(policy: Policy, pathOf: (path: string) => string = String): VaultObject {
  const rules = new Acl([policy]).rules.map(({ rule }) => [
    `"${pathOf(rule.path)}"`,
    [...rule.capabilities, ...limitsOf(rule)].join(' ') || 'no capability',
  ]);
  return { kind: 'policy', name: policy.name, settings: Object.fromEntries(rules) };
}

/** Returns the auth methods that a stack looks up, as `ExistingAuth` does. */
function existingAuthMethods(stack: SynthesizedStack): readonly Mount[] {
  const references = new References(stack);
  return stack
    .data('vault_auth_backend')
    .map(({ config }) => ({ path: `auth/${references.text(config['path'])}`, type: 'unknown' }));
}

function rolesOf(stack: SynthesizedStack, authTypes: ReadonlyMap<string, string>): readonly VaultObject[] {
  const references = new References(stack);
  const role = (name: string, config: Block | undefined): VaultObject => {
    if (!config) return { kind: 'role', name };
    const fields = { ...config, token_policies: policiesIn(config, references) };
    return { kind: 'role', name, settings: roleSettings(mapText(fields, (text) => references.inText(text))) };
  };
  const written = stack.resources('vault_generic_endpoint').flatMap((endpoint) => {
    const place = roleAt(references.inText(String(endpoint.config['path'])), authTypes);
    return place ? role(`auth/${place.mount}/${place.folder}/${place.name}`, endpointBody(endpoint)) : [];
  });
  const inline = stack.allResources().flatMap((resource) =>
    Object.entries(vaultResources.get(resource.type)?.inline ?? {}).flatMap(([argument, type]) => {
      const { isLogin, path: folder, name = '' } = vaultResources.get(type)!;
      if (!isLogin) return [];
      const at = `${mountFor(resource, references)!.path}/${folder}`;
      return blocks(resource.config[argument]).map((block) => role(`${at}/${block[name]}`, block));
    }),
  );
  return [...written, ...inline, ...roleLoginsOf(stack, references).map(([{ config }, { at }]) => role(at, config))];
}

function identitiesOf(stacks: readonly SynthesizedStack[]): readonly VaultObject[] {
  const nodes = nodesOf(stacks);
  return nodes.map((node) => {
    const members = canonical(nodes.filter(({ parents }) => parents.has(node)).map(({ name }) => name));
    const alias = canonical(node.members.flatMap((member) => ('name' in member ? member.name : [])));
    const settings = { policies: canonical([...node.policies]), ...(node.kind === 'group' && { members, alias }) };
    return { kind: node.kind, name: node.name, settings };
  });
}
