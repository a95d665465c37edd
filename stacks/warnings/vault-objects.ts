import { TerraformDataSource, TerraformResource, Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import { suggestion } from '../../constructs/suggestion';
import { surroundingsOf } from '../../constructs/surroundings';
import { ExistingAuth } from '../../constructs/vault/auth/existing-auth';
import { createsMount, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { isCoverable, type UsedMount } from '../mounts';
import { nameInVault } from '../unique-names';
import type { Warning } from './warning';

/** Inputs that name another object of Vault: the types that have the input, and the kind of the object. */
const references: readonly (readonly [type: RegExp, input: string, kind: string])[] = [
  [/^data\.vault_identity_group$/, 'groupNameInput', 'group'],
  [/^data\.vault_identity_entity$/, 'entityNameInput', 'entity'],
  [/^data\.vault_auth_backend$/, 'pathInput', 'auth method'],
  [/^vault_/, 'tokenPoliciesInput', 'policy'],
  [/^vault_/, 'policiesInput', 'policy'],
];

function referencesOf(type: string): readonly { readonly input: string; readonly kind: string }[] {
  const listed = references.flatMap(([types, input, kind]) => (types.test(type) ? { input, kind } : []));
  const described = vaultResources.get(type);
  if (!described?.mountType || createsMount(type)) return listed;
  return [
    { input: `${described.argument}Input`, kind: described.place === 'in engine' ? 'mount' : 'auth method' },
    ...listed,
  ];
}

/** Finds names of groups, policies and mounts that no stack of the environment creates. */
export function* missingObjects(constructs: readonly IConstruct[]): Iterable<Warning> {
  const created = new Set([
    "policy 'default'",
    "auth method 'token'",
    ...constructs.flatMap((one) =>
      one instanceof ExistingAuth ? `auth method '${one.path}'` : (nameInVault(one) ?? []),
    ),
  ]);
  for (const one of constructs) {
    if (!(one instanceof TerraformResource || one instanceof TerraformDataSource)) continue;
    const type = `${one instanceof TerraformDataSource ? 'data.' : ''}${one.terraformResourceType}`;
    for (const { input, kind } of referencesOf(type)) {
      const given: unknown = Reflect.get(one, input);
      if (Token.isUnresolved(given)) continue;
      for (const name of [given].flat()) {
        if (typeof name !== 'string' || Token.isUnresolved(name)) continue;
        if (created.has(`${kind} '${name.replace(/^\/+|\/+$/g, '')}'`)) continue;
        if (kind === 'auth method' && name === surroundingsOf(one).vault?.kubernetesAuth) continue;
        const known = [...created]
          .filter((other) => other.startsWith(`${kind} '`))
          .map((other) => other.slice(kind.length + 2, -1));
        const instead = 'Correct the name, or create it.';
        yield [
          one,
          `No stack of this environment creates the ${kind} '${name}'. ${known.length > 0 ? suggestion(name, known, instead) : instead}`,
        ];
      }
    }
  }
}

/** Finds mounts that the policies of CI cannot name. */
export function* uncoveredMounts(mounts: readonly UsedMount[]): Iterable<Warning> {
  for (const { by } of mounts.filter((mount) => mount.isDeclared && !isCoverable(mount))) {
    yield [
      by,
      'CI cannot configure this mount, because its policies cannot name it. Write its path and its type as text, without wildcards.',
    ];
  }
}
