import { createHash } from 'node:crypto';
import { vaultResources } from '../vault/internal/kinds/lookup';
import type { ResourceDescription } from '../vault/internal/kinds/resource';
import { caseless, kinds } from './identity-kinds';

/** What Vault, Kubernetes or AWS knows an object by. Two resources with the same `id` overwrite and delete each other's object. */
export interface Identity {
  /** For Vault, the path of the object: `auth/kubernetes/role/shop`. */
  readonly id: string;
  /** For messages: `role 'shop' of 'kubernetes'`. */
  readonly label: string;
  /** The names in `id`, from the outermost. */
  readonly names: readonly string[];
}

/** A resource of a program, a plan or a state. */
export interface Named {
  readonly type: string;
  /** Returns an argument by its name in Terraform. A nested one has dots: `metadata.name`. */
  argument(name: string): unknown;
}

/** Finds a resource of the same stack by its address. */
export type Neighbours = (address: string) => Named | undefined;

const PART = /\{([^{}=]+)(?:=([^{}]*))?\}/g;
const EXPRESSION = /(?<![$%])[$%]\{/;
const REFERENCE = /\$\{((?:data\.)?\w+\.[\w-]+)\.(\w+)\}/g;

/** Terraform refuses references that form a circle, but only later. */
const DEEPEST = 20;

/** Reads a resource in Terraform's JSON, or its values in a plan. */
export function named(type: string, config: object): Named {
  const child = (value: unknown, key: string) => ([value].flat()[0] as Record<string, unknown> | undefined)?.[key];
  return { type, argument: (name) => name.split('.').reduce(child, config) };
}

/**
 * Returns the identity of a resource. Returns undefined if its type has none, or if only Terraform can compute it.
 *
 * @param neighbours Resolves references to other resources. @default - none is resolved
 */
export function identityOf(resource: Named, neighbours: Neighbours = () => undefined, depth = 0): Identity | undefined {
  const kind = kindOf(resource.type);
  if (!kind?.identity || ['count', 'for_each'].some((name) => isGiven(resource.argument(name)))) return undefined;
  const known = (value: unknown) => textOf(value, neighbours, depth + 1);
  const parts: (string | undefined)[] = [];
  const path = kind.identity((names, fallback) => {
    const values = [names].flat().map((name) => resource.argument(name));
    parts.push(known(values.find(isGiven) ?? fallback));
    return parts.at(-1) ?? '';
  });
  // Another provider block or another namespace of Vault has its own names.
  const places = ['provider', ...(resource.type.startsWith('vault_') ? ['namespace'] : [])]
    .map((name) => resource.argument(name))
    .filter((value) => isGiven(value) && value !== resource.type.split('_')[0])
    .map(known);
  if ([...parts, ...places].includes(undefined)) return undefined;

  const current = path.replace(/^sys\/policy\//, 'sys/policies/acl/');
  const plain = current.replace(caseless, (_, folder, name) => `${folder}/${name.toLowerCase()}`);
  const names = (parts as string[]).map((one, at) =>
    plain !== current && at === parts.length - 1 ? one.toLowerCase() : one,
  );
  const label = kind.noun ? `${kind.noun} '${names.toReversed().join("' of '")}'` : `object '${plain}'`;
  return { id: [plain, ...places].join(' in '), label: [label, ...places].join(' in '), names };
}

/** Returns eight characters that stand for a text. */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8).toUpperCase();
}

/** Whether an identity is that of a secrets engine or an auth method. */
export function isMount(id: string): boolean {
  return /^sys\/(mounts|auth)\//.test(id);
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null && value !== '';
}

/** Returns an argument with its references resolved. An attribute that Vault generates stands for the object that has it. */
function textOf(value: unknown, neighbours: Neighbours, depth: number): string | undefined {
  if (typeof value !== 'string' || depth > DEEPEST) return undefined;
  if (value.includes('-----BEGIN') && !EXPRESSION.test(value)) return digestOf(value.replace(/\s/g, ''));
  const text = value.replace(REFERENCE, (reference, address: string, attribute: string) => {
    const other = neighbours(address);
    if (!other) return reference;
    const given = other.argument(attribute);
    if (isGiven(given)) return textOf(given, neighbours, depth + 1) ?? reference;
    const identity = identityOf(other, neighbours, depth + 1);
    if (!identity) return reference;
    const isName = /^(id|path|backend)$/.test(attribute) && !other.type.startsWith('vault_identity_');
    return isName ? (identity.names.at(-1) ?? reference) : `(${identity.id})`;
  });
  return EXPRESSION.test(text) ? undefined : text.trim().replace(/^\/+|\/+$/g, '');
}

type Kind = Pick<ResourceDescription, 'identity' | 'noun'>;

const byType = new Map<string, Kind | undefined>(vaultResources);

function kindOf(type: string): Kind | undefined {
  if (!byType.has(type)) byType.set(type, kindOutsideVault(type));
  return byType.get(type);
}

function kindOutsideVault(type: string): Kind | undefined {
  const row = kinds.find(([types]) => types.test(type));
  if (!row) return undefined;
  const [types, pattern, noun] = row;
  const path = type.replace(types, pattern);
  return {
    identity: (read) => path.replace(PART, (_, name: string, fallback?: string) => read(name, fallback)),
    ...(noun && { noun: type.replace(types, noun) }),
  };
}
