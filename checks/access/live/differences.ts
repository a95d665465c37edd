import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { changedSettings, compare } from '../../comparison/compare';
import { policyNames } from '../../comparison/fields';
import { apiPath } from '../../comparison/list-objects';
import { canonical, mountObject, roleSettings, type VaultObject } from '../../comparison/objects';
import { declaredObjects, policyObject } from '../declared-objects';
import type { Unreadable, VaultContents } from './contents';
import type { ParsedPolicies } from './policies';

const kindOrder: readonly VaultObject['kind'][] = ['policy', 'mount', 'role', 'entity', 'group'];

/** Compares the policies, mounts, roles and groups of a Vault with the stacks of an environment. Objects that could not be read are skipped. */
export function differences(
  contents: VaultContents,
  policies: ParsedPolicies,
  stacks: readonly SynthesizedStack[],
): readonly string[] {
  const { missing, undeclared, shared } = compare(objectsIn(contents, policies), declaredObjects(stacks));
  // Vault creates an entity at each first login.
  const added = undeclared.filter(({ kind, settings }) => kind !== 'entity' || settings?.['policies'] !== '');
  const changed = shared.flatMap(({ found, declared }) =>
    changedSettings(found.settings, declared.settings).map((setting) => {
      const [inVault, inProgram] = [found, declared].map(({ settings }) => settings?.[setting] || 'none');
      return { ...found, text: `${setting}: ${inVault} in Vault, ${inProgram} in the program` };
    }),
  );
  const unreadable = [...contents.unreadable, ...policies.unreadable];
  return [
    ...missing.map((object) => ({ ...object, text: 'only in the program' })),
    ...added.map((object) => ({ ...object, text: 'only in Vault' })),
    ...changed,
  ]
    .filter((object) => !unreadable.some((refusal) => hides(refusal, object)))
    .sort(
      (a, b) =>
        kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind) || Number(a.name > b.name) - Number(a.name < b.name),
    )
    .map(({ kind, name, text }) => `${kind === 'role' ? name : `${kind} ${name}`}: ${text}`);
}

function hides({ path }: Unreadable, object: VaultObject): boolean {
  const { kind, name } = object;
  if (kind === 'entity' || kind === 'group') return path.startsWith('identity/');
  if (kind === 'mount') return path === (name.startsWith('auth/') ? 'sys/auth' : 'sys/mounts');
  if (kind === 'role' && path === 'sys/auth') return true;
  return path.endsWith('/') ? apiPath(object).startsWith(path) : apiPath(object).toLowerCase() === path.toLowerCase();
}

function objectsIn(contents: VaultContents, policies: ParsedPolicies): readonly VaultObject[] {
  const { mounts, auths } = contents;
  // Policies of the program have the placeholder `<mount path>` for an accessor, so Vault's accessors get the same form.
  const withPaths = (path: string): string =>
    auths.reduce((text, auth) => text.replaceAll(auth.accessor, `<${auth.path.replaceAll('/', ':')}>`), path);
  return [
    ...[...policies.byName.values()].flatMap((policy) => (policy.namespace ? [] : policyObject(policy, withPaths))),
    ...mounts.map(({ path, type }) => mountObject(path, type)),
    ...auths.flatMap(({ path, type, roles }) => [
      mountObject(`auth/${path}`, type),
      ...roles.map(
        ({ folder, name, data }): VaultObject => ({
          kind: 'role',
          name: `auth/${path}/${folder}/${name}`,
          settings: roleSettings(data),
        }),
      ),
    ]),
    ...identitiesIn(contents),
  ];
}

function identitiesIn({ entities, groups }: VaultContents): readonly VaultObject[] {
  const names = new Map([...entities, ...groups].map(({ id, name }) => [id, name]));
  return [
    ...entities.map(
      ({ name, policies }): VaultObject => ({
        kind: 'entity',
        name,
        settings: { policies: canonical(policyNames(policies)) },
      }),
    ),
    ...groups.map(({ name, policies, external, alias, entityIds, groupIds }): VaultObject => {
      // The identity provider defines the members of an external group, so they are not compared.
      const members = canonical(external ? [] : [...entityIds, ...groupIds].map((id) => names.get(id) ?? id));
      const settings = { policies: canonical(policyNames(policies)), members, alias: canonical(alias?.name) };
      return { kind: 'group', name, settings };
    }),
  ];
}
