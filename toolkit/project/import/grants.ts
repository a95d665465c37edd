// Finds the grants that add exactly the rules of a policy.

import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { isKnownDirective } from '../../../constructs/vault/acl/templates';
import { vaultPath } from '../../../constructs/vault/formats';
import type { Constant } from './code';

/** A call of a `grant…` method. */
export interface FoundGrant {
  readonly target: Constant;
  readonly method: string;
  /** Arguments after the principal. */
  readonly args: readonly string[];
  /** Capabilities that it adds, by path. */
  readonly adds: Readonly<Record<string, readonly string[]>>;
}

const ofSecrets: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  grantRotate: { data: ['read', 'update'], subkeys: ['read'] },
  grantRead: { data: ['read'] },
  grantWrite: { data: ['create', 'update'] },
  grantReadMetadata: { metadata: ['read'] },
  grantDestroy: { destroy: ['update'] },
};

/** `$` is the name of the key. */
const ofKeys: Readonly<Record<string, readonly [endpoint: string, capability: string]>> = {
  grantEncrypt: ['encrypt/$', 'update'],
  grantDecrypt: ['decrypt/$', 'update'],
  grantRewrap: ['rewrap/$', 'update'],
  grantDataKey: ['datakey/plaintext/$', 'update'],
  grantSign: ['sign/$', 'update'],
  grantVerify: ['verify/$', 'update'],
  grantHmac: ['hmac/$', 'update'],
  grantReadPublicKey: ['keys/$', 'read'],
  grantRotate: ['keys/$/rotate', 'update'],
};

/**
 * Returns grants, and the rules that they do not express completely. No grant adds anything to the other rules.
 *
 * @param rules One for each path.
 * @param isPossible Whether the construct accepts a grant.
 */
export function grantsFor(
  rules: readonly PolicyRule[],
  grantable: ReadonlyMap<string, Constant>,
  isPossible: (grant: FoundGrant) => boolean,
): { readonly grants: readonly FoundGrant[]; readonly plain: readonly PolicyRule[] } {
  const wanted = new Map<string, readonly string[]>(
    rules.filter((rule) => Object.keys(rule).length === 2).map(({ path, capabilities }) => [path, capabilities]),
  );
  const within = ({ adds }: FoundGrant, all: typeof wanted) =>
    Object.entries(adds).every(([path, added]) => added.every((one) => all.get(path)?.includes(one)));
  const candidates = [...wanted.keys()]
    .flatMap((path) => candidatesAt(path, grantable))
    .filter((one) => within(one, wanted) && isPossible(one));
  for (;;) {
    const [grants, added] = [[] as FoundGrant[], new Map<string, readonly string[]>()];
    for (const grant of candidates) {
      if (!within(grant, wanted) || within(grant, added)) continue;
      grants.push(grant);
      for (const [path, more] of Object.entries(grant.adds)) added.set(path, [...(added.get(path) ?? []), ...more]);
    }
    const partial = [...added].filter(([path, some]) => new Set(some).size < wanted.get(path)!.length);
    if (partial.length === 0) return { grants, plain: rules.filter(({ path }) => !added.has(path)) };
    for (const [path] of partial) wanted.delete(path);
  }
}

/** Returns the grants that can have a rule at this path. The wider ones come first. */
function candidatesAt(path: string, grantable: ReadonlyMap<string, Constant>): readonly FoundGrant[] {
  const segments = path.split('/');
  return segments.flatMap((_, index) => {
    const [mount, name] = [segments.slice(0, index).join('/'), segments.slice(index + 1).join('/')];
    const keyName = name.replace(/^plaintext\/|\/rotate$/, '');
    const engine = grantable.get(mount);
    const secret = engine && grantable.get(`${mount}/data/${name}`);
    const key = grantable.get(`${mount}/keys/${keyName}`);
    return [
      ...(secret ? Object.entries(ofSecrets) : []).map(([method, endpoints]) => {
        const adds = Object.entries(endpoints).map(([endpoint, added]) => [`${mount}/${endpoint}/${name}`, added]);
        return { target: secret!, method, args: [], adds: Object.fromEntries(adds) };
      }),
      ...(key ? Object.entries(ofKeys) : []).map(([method, [endpoint, capability]]) => {
        return {
          target: key!,
          method,
          args: [],
          adds: { [`${mount}/${endpoint.replace('$', keyName)}`]: [capability] },
        };
      }),
      ...(engine ? ofEngine(engine, mount, name) : []),
    ];
  });
}

function ofEngine(target: Constant, mount: string, name: string): readonly FoundGrant[] {
  const isPath = (text: string | undefined): text is string => vaultPath.safeParse(text).success;
  const [data, metadata] = [`${mount}/data/${name}`, `${mount}/metadata/${name}`];
  const [, directive = '', own] = /^\{\{([\w.-]+)\}\}\/(.+)$/.exec(name) ?? [];
  // A template with an accessor stays a plain rule, which can refer to the auth method.
  if (isPath(own) && isKnownDirective(directive) && !directive.includes('.aliases.'))
    return [{ target, method: 'grantReadOwn', args: [directive, own], adds: { [data]: ['read'] } }];
  const [, folder] = /^(.+)\/\*$/.exec(name) ?? [];
  if (!isPath(folder)) return [];
  const edits = { [data]: ['create', 'read', 'update', 'patch'], [metadata]: ['read', 'list'] };
  return [
    { target, method: 'grantEditBelow', args: [folder], adds: edits },
    { target, method: 'grantReadBelow', args: [folder], adds: { [data]: ['read'] } },
  ];
}
