// What an environment needs for a new tenant: as values, as a change of its file, and as instructions.

import type { Environment } from '../../../config/environment';
import { fieldOf, hasField, objectNamed, withField, withItem } from '../source-edits';
import { exampleMark, keyOf, literalOf } from '../source-text';
import { type DatabaseKind, databaseKinds } from './tenant-source';

export interface NewTenant {
  readonly name: string;
  /** Whether its applications run elsewhere, so that it needs no namespace. @default false */
  readonly isImported?: boolean;
  /** Without a host, each environment gets an example of its own. @default - it has no database */
  readonly database?: { readonly kind: DatabaseKind; readonly host: string | undefined };
}

/** Entries for three fields of an environment. */
interface Additions {
  readonly tenants: readonly string[];
  readonly namespaces: Readonly<Record<string, object>>;
  readonly databases: Readonly<Record<string, { readonly host: string }>>;
}

/** A namespace or a database that the environment has already stays as it is. */
function additionsFor({ name, database, isImported }: NewTenant, environment: Environment): Additions {
  const { namespaces, databases, network } = environment;
  const host = database?.host ?? exampleHost(name, environment);
  const port = database && (databases[`${name}-db`]?.port ?? databaseKinds[database.kind].port);
  const connects = port && { [port]: [network.cidr, ...network.databaseCidrs] };
  return {
    tenants: [name],
    namespaces:
      isImported || name in namespaces ? {} : { [name]: { owner: name, ...(connects && { vault: true, connects }) } },
    databases: !database || `${name}-db` in databases ? {} : { [`${name}-db`]: { host } },
  };
}

function exampleHost(tenant: string, { name }: Environment): string {
  return `${tenant}-db.${name}.example`;
}

/** Returns the fields of an environment that the tenant changes, as input for the schema. */
export function fieldsWithTenant(environment: Environment, tenant: NewTenant): object {
  const { tenants, namespaces, databases } = additionsFor(tenant, environment);
  return {
    tenants: [...environment.tenants, ...tenants],
    // An environment without a cluster refuses even an empty `namespaces`.
    ...(Object.keys(namespaces).length > 0 && { namespaces: { ...environment.namespaces, ...namespaces } }),
    ...(Object.keys(databases).length > 0 && { databases: { ...environment.databases, ...databases } }),
  };
}

/** Returns each addition as TypeScript, with its field. */
export function itemsFor(tenant: NewTenant, environment: Environment): readonly (readonly [keyof Additions, string])[] {
  const { tenants, ...objects } = additionsFor(tenant, environment);
  const entries = (['namespaces', 'databases'] as const).flatMap((field) =>
    Object.entries(objects[field]).map(([key, value]) => [field, `${keyOf(key)}: ${literalOf(value)}`] as const),
  );
  return [...entries, ...tenants.map((name) => ['tenants', literalOf(name)] as const)];
}

/** Returns the file of an environment with the tenant. Returns undefined if a field that must change is not written out there. */
export function sourceWithTenant(source: string, environment: Environment, tenant: NewTenant): string | undefined {
  const object = objectNamed(environment.name);
  const edited = itemsFor(tenant, environment).reduce((text: string | undefined, [field, item]) => {
    if (text === undefined) return undefined;
    const [add, empty] = field === 'tenants' ? [withItem, '[]'] : [withField, '{}'];
    // A new field would replace what the environment gets from elsewhere.
    const isAbsent = Object.keys(environment[field]).length === 0 && !hasField(text, object, field);
    const complete = isAbsent ? withField(text, object, `${field}: ${empty}`) : text;
    return complete && add(complete, fieldOf(object, field), item);
  }, source);
  const example = literalOf(exampleHost(tenant.name, environment));
  return edited?.replace(/^.*\},(?=\r?$)/gm, (line) => (line.includes(example) ? `${line} ${exampleMark}` : line));
}
