import { ENDPOINT_TABLE } from './endpoint-table';
import { meet, withSlash } from './overlap';
import { type Pattern, patternOf } from './pattern';
import { PatternIndex } from './pattern-index';

export interface Endpoint {
  /** Path below the mount. */
  readonly pattern: Pattern;
  /** Capabilities that have an effect there. Empty if the endpoint needs no token. */
  readonly capabilities: readonly string[];
  readonly sudo: boolean;
}

export interface Mount {
  /** Key of {@link ENDPOINT_TABLE}. */
  readonly type: string;
  /** Without a slash at its end. */
  readonly path: string;
  /** The rest of the path that is in this mount. */
  readonly below: string;
}

/** Mounts whose path is fixed, and which are not KV. */
const BUILT_IN = ['sys', 'identity', 'auth', 'cubbyhole'];

const indexes = new Map<string, PatternIndex<Endpoint>>();

/**
 * Guesses the mount of a path, because a policy does not name its type. `data/` and `metadata/` mean KV version 2. Other mounts have their
 * type as a word of their name, such as `pki_int` or `auth/team-approle`.
 */
export function mountOf(path: string): Mount | undefined {
  const segments = path.split('/');
  const at = (length: number, type: string | undefined): Mount | undefined =>
    type && Object.hasOwn(ENDPOINT_TABLE, type) && segments.length > length
      ? { type, path: segments.slice(0, length).join('/'), below: segments.slice(length).join('/') }
      : undefined;
  const [first = '', second = ''] = segments;
  const typeIn = (name: string, prefix = '') =>
    wordsOf(name)
      .map((word) => prefix + word)
      .find((type) => Object.hasOwn(ENDPOINT_TABLE, type) && !BUILT_IN.includes(type));
  if (first === 'auth') return at(2, second === 'token' ? 'auth/token' : typeIn(second.replace('token', ''), 'auth/'));
  if (BUILT_IN.includes(first)) return at(1, first);
  // Deeper in a path, `data` is as likely a folder. It counts only after a name such as `team/kv`.
  const kv = segments.findIndex(
    (segment, index) =>
      /^(meta)?data$/.test(segment) && (index === 1 || (index > 1 && /^kv(v?2)?\b/.test(segments[index - 1]!))),
  );
  if (kv > 0) return at(kv, 'kv');
  return wordsOf(first).some((word) => /^(kv|secrets?)/.test(word)) ? undefined : at(1, typeIn(first));
}

/** Returns the known endpoints that the path of a rule or a request matches. Empty means unknown, not that there are none. */
export function endpointsAt({ type, below }: Mount): readonly Endpoint[] {
  const pattern = patternOf(below);
  const folder = patternOf(below.replace(/\/\*?$/, ''));
  const index = indexOf(type);
  const near = [pattern, folder, withSlash(pattern)].flatMap((shape) => index.near(shape));
  // A rule for `a/b` and a rule for `a/b/` both apply to a list of `a/b/`.
  const lists = (endpoint: Pattern) => meet(pattern, withSlash(endpoint)) ?? meet(withSlash(pattern), endpoint);
  return [...new Set(near)].filter(
    (endpoint) =>
      (meet(pattern, endpoint.pattern) ??
        (endpoint.capabilities.includes('list') ? lists(endpoint.pattern) : undefined)) !== undefined,
  );
}

/** Whether a capability for the operation can have an effect on the path of a request. True if the endpoint is unknown. */
export function hasOperation(path: string, op: string): boolean {
  if (path.endsWith('/') && op !== 'list') return false;
  const mount = mountOf(path);
  const endpoints = mount
    ? [mount.below, mount.below.replace(/\/$/, '')].flatMap((below) => endpointsAt({ ...mount, below }))
    : [];
  return endpoints.length === 0 || endpoints.some(({ capabilities }) => capabilities.includes(op));
}

function wordsOf(name: string): readonly string[] {
  return name.split(/[-_]/);
}

function indexOf(type: string): PatternIndex<Endpoint> {
  const known = indexes.get(type);
  if (known) return known;
  const endpoints = [...ENDPOINT_TABLE[type]!.matchAll(/([^:;]+):([^;]+);/g)].flatMap(([, needs, paths]) => {
    const words = needs!.trim().split(/\s+/);
    const capabilities = words.filter((word) => word !== 'sudo' && word !== 'unauthenticated');
    const names = paths!.trim().split(/\s+/);
    return names.map((path) => ({ pattern: patternOf(path), capabilities, sudo: words.includes('sudo') }));
  });
  const index = new PatternIndex(endpoints, ({ pattern }) => pattern);
  indexes.set(type, index);
  return index;
}
