import { isDeepStrictEqual } from 'node:util';
import type { TerraformResource } from 'cdktf';
import type { Data, LiveAuth } from '../../../checks/access/live/contents';
import { escaped, mapText } from '../../../constructs/terraform/templates';
import { UserError } from '../../../constructs/user-error';
import { Principal } from '../../../constructs/vault/principal';
import { camelCase } from '../source-text';
import type { Adoption } from './adoption';
import type { AuthMethods } from './auth-methods';
import { type Code, created, evaluated, type Statement, self } from './code';
import { loginFor } from './logins';
import type { DeclaredMount } from './mounts';
import type { DeclaredPrincipal } from './principals';
import type { LiveEngine, NamedData } from './read-engine';
import { argumentsOf, type RoleKind, roleKinds } from './role-kinds';

/** Declares the roles of a database or PKI engine. */
export function declareEngineRoles(
  adoption: Adoption,
  { path, type, items = [] }: LiveEngine,
  mount: DeclaredMount,
): void {
  const kind = roleKinds.get(type)!;
  for (const { name, data } of items) {
    adoption.attempt('role', `${path}/roles/${name}`, data, () => {
      mount.statements.push(plainRole(adoption, kind, mount.constant.dot('path', path), name, argumentsOf(kind, data)));
    });
  }
}

/**
 * Declares a role of an auth method: as a login if that writes the same role, else as a resource of the provider.
 *
 * @param principals Those of the tenant, by name.
 */
export function declareLogin(
  adoption: Adoption,
  methods: AuthMethods,
  principals: ReadonlyMap<string, DeclaredPrincipal>,
  auth: LiveAuth,
  { name, data }: NamedData,
): void {
  adoption.attempt('role', `auth/${auth.path}/role/${name.toLowerCase()}`, data, () => {
    const kind = roleKinds.get(`auth/${auth.type}`)!;
    const role = argumentsOf(kind, data);
    const policies = (role['token_policies'] ?? []) as readonly string[];
    const foreign = policies.find((one) => one !== 'default' && !principals.has(one.toLowerCase()));
    if (foreign !== undefined)
      throw new UserError(`It gives the policy '${foreign}', which is not part of this tenant.`);
    const references = policies.map((one) => principals.get(one)?.constant.dot('policyName', one) ?? one);
    const method = methods.of(auth);
    const owner = policies.length === 1 ? principals.get(policies[0]!) : undefined;
    const login = owner && exactLogin(adoption, owner, method, auth.type, name, role);
    if (login) {
      owner.statements.push(login);
      return;
    }
    const given = { ...role, ...(policies.length > 0 && { token_policies: references }) };
    const statement = plainRole(adoption, kind, method.dot('path', auth.path), name, given);
    const isAdopted = adoption.adopted.has(`sys/auth/${auth.path}`);
    const ordered = { ...statement, ...(isAdopted && { after: method }) };
    if (owner) owner.statements.push(ordered);
    else adoption.sections.roles.push([ordered]);
  });
}

function exactLogin(
  adoption: Adoption,
  { constant, statements }: DeclaredPrincipal,
  auth: Code,
  type: string,
  name: string,
  role: Data,
): Statement | undefined {
  try {
    const [login, own] = loginFor(type, role);
    // Two logins of one kind need IDs.
    const isSecond = statements.some(({ callee }) => callee.value === login.name);
    const id = isSecond && { id: adoption.idOf(`${name}-login`) };
    const props = { ...id, auth, ...(name !== constant.words && { role: name }), ...own };
    const trial = new login(new Principal(adoption.scope(), constant.words), evaluated(props) as never);
    const kind = roleKinds.get(`auth/${type}`)!;
    const { backend: _, [kind.name]: __, ...written } = configOf(trial.node.defaultChild as TerraformResource);
    return isDeepStrictEqual(argumentsOf(kind, written), role)
      ? { callee: created(login.name), args: [constant, props] }
      : undefined;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

function plainRole(
  adoption: Adoption,
  { resource, name: argument }: RoleKind,
  backend: Code,
  name: string,
  role: Data,
): Statement {
  if (!/^\w[\w.@-]*$/.test(name))
    throw new UserError('Its name has other characters than letters, digits, . _ @ and -.');
  // Terraform evaluates the text of the provider's resources.
  const entries = Object.entries({ backend, [argument]: name, ...mapText(role, (text) => escaped(text)) });
  const props = Object.fromEntries(entries.map(([key, value]) => [camelCase(key), value]));
  const written = configOf(new resource(adoption.scope(), 'role', evaluated(props) as never));
  const unknown = Object.keys(role).find((one) => !(one in written));
  if (unknown) throw new UserError(`No prop has its setting ${unknown}.`);
  const module = `@cdktf/provider-vault/lib/${resource.tfResourceType.replace('vault_', '').replaceAll('_', '-')}`;
  return { callee: created(resource.name, module), args: [self, adoption.idOf(`${backend.value}-${name}`), props] };
}

/** Returns the arguments that a resource passes to Terraform. */
function configOf(resource: TerraformResource): Data {
  const [config = {}] = Object.values<Data>(resource.toTerraform().resource[resource.terraformResourceType]);
  return Object.fromEntries(Object.entries(config).filter(([name, value]) => name !== '//' && value !== undefined));
}
