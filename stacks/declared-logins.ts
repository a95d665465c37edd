import { Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import type { Declared, Role } from '../constructs/compliance/declared';
import type { Named } from '../constructs/terraform/identity';
import { ExistingAuth } from '../constructs/vault/auth/existing-auth';
import { authKind, mountOfResource, vaultResources } from '../constructs/vault/internal/kinds/lookup';
import { roleAt } from '../constructs/vault/internal/kinds/role-at';
import { roleKey } from '../constructs/vault/internal/kinds/roles';
import { camelCase, inputsOf, type ResourceReader, vaultResourcesIn } from './resource-reader';

/** Returns the auth methods and roles that the compliance job expects. It leaves out names and values that only Terraform can compute. */
export function declaredLogins(constructs: readonly IConstruct[]): Declared['logins'] {
  const methods = new Map<string, Record<string, Role>>();
  const types = new Map([['token', 'token']]);
  for (const auth of constructs.filter((construct) => construct instanceof ExistingAuth)) {
    methods.set(auth.path, {});
    types.set(auth.path, auth.type);
  }
  const resources = [...vaultResourcesIn(constructs)];
  for (const { resource, reader } of resources) {
    const inputs = inputsOf(resource);
    const mount = mountOfResource(inputs.type, (name) => reader.text(inputs.argument(name)));
    if (!mount?.isAuthMethod || Token.isUnresolved(mount.path)) continue;
    const kind = authKind(mount.type);
    const roles = methods.get(mount.path) ?? {};
    methods.set(mount.path, roles);
    types.set(mount.path, mount.type);
    for (const login of [inputs, ...inlineIn(inputs)]) {
      const { isLogin, path: folder = '', name: argument = '' } = vaultResources.get(login.type)!;
      const name = isLogin && reader.text(login.argument(argument));
      if (name && !Token.isUnresolved(name))
        roles[roleKey(kind, folder, name)] = fieldsOf(login, kind.policiesField, reader);
    }
  }
  // RADIUS and userpass have no resources of their own.
  for (const { resource, reader } of resources) {
    const { type, argument } = inputsOf(resource);
    const place = type === 'vault_generic_endpoint' && roleAt(reader.text(argument('path')) ?? '', types);
    if (!place || Token.isUnresolved(place.name)) continue;
    const kind = authKind(types.get(place.mount)!);
    const roles = methods.get(place.mount) ?? {};
    methods.set(place.mount, roles);
    roles[roleKey(kind, place.folder, place.name)] ??= requestedFields(
      argument('data_json'),
      kind.policiesField,
      reader,
    );
  }
  return Object.fromEntries(methods);
}

/** Returns the fields that the request of a generic endpoint sets. There are none if only Terraform can compute the request. */
function requestedFields(json: unknown, policiesField: string, reader: ResourceReader): Role {
  let body: Readonly<Record<string, unknown>>;
  try {
    body = { ...JSON.parse(String(json)) };
  } catch {
    body = {};
  }
  const fields = fieldsOf({ type: 'vault_generic_endpoint', argument: (name) => body[name] }, policiesField, reader);
  const isSet = (field: string): boolean => field in body || (field === policiesField && 'policies' in body);
  return Object.fromEntries(Object.entries(fields).filter(([field]) => isSet(field))) as Role;
}

function inlineIn({ type, argument }: Named): readonly Named[] {
  return Object.entries(vaultResources.get(type)?.inline ?? {}).flatMap(([name, inner]) => {
    const blocks = argument(name);
    if (!Array.isArray(blocks)) return [];
    return blocks.map((block): Named => ({ type: inner, argument: (key) => block[key] ?? block[camelCase(key)] }));
  });
}

/** Returns the fields of a role as Vault reports them. The field `value` has the policies as text. */
function fieldsOf({ argument }: Named, policiesField: string, reader: ResourceReader): Role {
  const given = argument(policiesField) ?? argument('policies') ?? [];
  const policies = [given].flat().map((name) => reader.text(name));
  const isKnown = !Token.isUnresolved(given) && policies.every((name) => name && !Token.isUnresolved(name));
  const lifetimes = (policiesField === 'token_policies' ? ['token_ttl', 'token_max_ttl', 'token_period'] : [])
    .map((field) => [field, argument(field) ?? 0])
    .filter(([, seconds]) => !Token.isUnresolved(seconds));
  return {
    ...(isKnown && { [policiesField]: policiesField === 'value' ? policies.join() : policies }),
    ...Object.fromEntries(lifetimes),
  };
}
