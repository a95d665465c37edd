import { isInEngine } from '../engine-path';
import type { Access, AccessReport } from '../report';
import { type ComparedReport, factsIn, type When } from './facts';

/** What a principal can do with a secret or another path, by one rule. */
export interface Reach {
  readonly who: string;
  /** A secret, a key or a role of a secrets engine, such as `kgc/api-credentials`. Otherwise the path of the rule. */
  readonly target: string;
  /** For example `read` or `encrypt`. */
  readonly action: string;
  readonly rule: Pick<Access, 'path' | 'policies' | 'limits'>;
}

/** Everything that a principal can do with a target in the same environments. */
export interface ReachRow extends When {
  readonly value: Pick<Reach, 'who' | 'target'>;
  readonly actions: readonly string[];
  readonly rules: readonly Reach['rule'][];
}

/** @param reachesIn Selects those of one principal or of one target. */
export function rowsOf(
  reports: readonly ComparedReport[],
  reachesIn: (report: AccessReport) => readonly Reach[],
): readonly ReachRow[] {
  const keyOf = ({ who, target, action, rule }: Reach) => JSON.stringify([who, target, action, rule.limits]);
  const rows = new Map<string, ReachRow & { actions: string[]; rules: Reach['rule'][] }>();
  for (const { value, all, now, before } of factsIn(reports, reachesIn, keyOf)) {
    const { who, target, action, rule } = value;
    const key = JSON.stringify([who, target, rule.limits, now, before]);
    const row = rows.get(key) ?? { value, now, before, actions: [], rules: [] };
    rows.set(key, row);
    row.actions.push(action);
    for (const { rule } of all) {
      const isKnown = row.rules.some(
        ({ path, policies }) => path === rule.path && policies.join() === rule.policies.join(),
      );
      if (!isKnown) row.rules.push(rule);
    }
  }
  return [...rows.values()];
}

/** The access in a report, by principal and by target. */
export class Reaches {
  private static readonly known = new WeakMap<AccessReport, Reaches>();
  readonly byWho = new Map<string, Reach[]>();
  readonly byTarget = new Map<string, Reach[]>();
  /** API path of each target, the one that gives its values if there is one. */
  readonly paths = new Map<string, string>();

  static in(report: AccessReport): Reaches {
    const reaches = Reaches.known.get(report) ?? new Reaches(report);
    Reaches.known.set(report, reaches);
    return reaches;
  }

  private constructor(report: AccessReport) {
    const mounts = new Set(report.mounts.map(({ path }) => path));
    for (const { name, access } of report.principals) {
      const own = access.flatMap((one) => this.add(name, one, mounts));
      this.byWho.set(name, own);
      for (const reach of own) this.byTarget.get(reach.target)!.push(reach);
    }
    for (const path of report.unread) this.targetAt(path, mounts);
  }

  private add(who: string, rule: Access, mounts: ReadonlySet<string>): readonly Reach[] {
    const paths = rule.reaches.length > 0 ? rule.reaches : [rule.path];
    return paths.flatMap((path) => {
      const { target, endpoint } = this.targetAt(path, mounts);
      const actions = new Set(rule.capabilities.map((capability) => actionOf(capability, endpoint)));
      return [...actions].map((action) => ({ who, target, action, rule }));
    });
  }

  private targetAt(path: string, mounts: ReadonlySet<string>) {
    const request = requestAt(path, mounts);
    const { target, endpoint } = request;
    if (!this.byTarget.has(target)) this.byTarget.set(target, []);
    if (endpoint === 'data' || !this.paths.has(target)) this.paths.set(target, path);
    return request;
  }
}

/** Splits `kgc/data/api` into the secret `kgc/api` and the endpoint `data`. Paths outside of secrets engines have no endpoint. */
function requestAt(path: string, mounts: ReadonlySet<string>): { readonly target: string; readonly endpoint?: string } {
  const mount = mountOf(path, mounts);
  const [, endpoint, name] = /^([^/]+)\/(.+)$/.exec(mount ? path.slice(mount.length + 1) : '') ?? [];
  return mount && endpoint && name && isInEngine(path) ? { target: `${mount}/${name}`, endpoint } : { target: path };
}

export function mountOf(path: string, mounts: ReadonlySet<string>): string | undefined {
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    if (mounts.has(path.slice(0, end))) return path.slice(0, end);
  }
  return undefined;
}

/** Whether a target is one secret, key or role, and not a rule with wildcards. */
export function isSecret(target: string): boolean {
  return isInEngine(target) && !/[*+{]/.test(target);
}

const writes = { create: 'write', update: 'write', patch: 'write' };
const credentials = { read: 'get credentials' };
const changesMetadata = { create: 'change metadata', update: 'change metadata', patch: 'change metadata' };

/** What a request does, by endpoint and capability, where the capability alone does not say it. */
const actions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  data: { read: 'read', delete: 'delete', list: 'list', ...writes },
  metadata: { read: 'read metadata', delete: 'destroy', list: 'list', ...changesMetadata },
  creds: credentials,
  'static-creds': credentials,
  'rotate-role': { update: 'rotate' },
};
/** Endpoints that are called what they do. */
const verbs = /^(encrypt|decrypt|sign|verify|hmac|rewrap|issue|revoke|delete|undelete|destroy)$/;

function actionOf(capability: string, endpoint: string | undefined): string {
  if (endpoint === undefined || capability === 'deny') return capability;
  const isCall = verbs.test(endpoint) && /^(create|update)$/.test(capability);
  return actions[endpoint]?.[capability] ?? (isCall ? endpoint : `${capability} ${endpoint}`);
}
