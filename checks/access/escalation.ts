import type { Acl, MergedRule } from '../../constructs/vault/acl/acl';
import { meet } from '../../constructs/vault/acl/overlap';
import { matches, type Pattern, patternOf } from '../../constructs/vault/acl/pattern';
import { PatternIndex } from '../../constructs/vault/acl/pattern-index';
import { needsSudo } from '../../constructs/vault/acl/sudo-paths';
import { type Edge, edgesOf } from './edges';
import type { Mount } from './mounts';

/** A way to escalate privileges. */
export interface Escalation {
  /** The privilege. Completes "can …". */
  readonly power: string;
  /** Paths of the rules that allow it, sorted. */
  readonly paths: readonly string[];
  /** Paths of the mounts where it applies, sorted. */
  readonly mounts: readonly string[];
}

type MountEdge = Edge & { readonly pattern: Pattern; readonly mount: Mount };

/** Finds the ways to escalate privileges at the mounts of an environment. */
export class Escalations {
  private readonly edges: PatternIndex<MountEdge>;

  /** @param pkiMounts Paths of the PKI engines. */
  constructor(
    mounts: readonly Mount[],
    private readonly pkiMounts: readonly string[],
  ) {
    const edges = mounts.flatMap((mount) =>
      edgesOf([mount]).map((edge) => ({ ...edge, pattern: patternOf(edge.path), mount })),
    );
    this.edges = new PatternIndex(edges, ({ pattern }) => pattern);
  }

  /** Sorted by privilege. A rule counts even if it limits parameters or requires response wrapping. */
  of(acl: Acl): readonly Escalation[] {
    const found = new Map<string, { readonly paths: Set<string>; readonly mounts: Set<string> }>();
    for (const rule of acl.rules) {
      for (const edge of this.edges.near(rule.pattern)) {
        const path = generalPath(edge.pattern, rule.pattern);
        const by = path && this.allowing(acl, edge, path);
        if (!by) continue;
        const escalation = found.get(edge.power) ?? { paths: new Set(), mounts: new Set() };
        found.set(edge.power, escalation);
        escalation.paths.add(by.rule.path);
        escalation.mounts.add(edge.mount.path);
      }
    }
    return [...found]
      .map(([power, { paths, mounts }]) => ({ power, paths: [...paths].sort(), mounts: [...mounts].sort() }))
      .sort((a, b) => (a.power < b.power ? -1 : 1));
  }

  private allowing(acl: Acl, edge: MountEdge, path: string): MergedRule | undefined {
    const local = edge.mount.type === 'pki' ? path : path.slice(edge.mount.namespace?.length);
    // Tuning does not replace a mount.
    if (/^sys\/(mounts|auth)\/.+\/tune$/.test(local)) return undefined;
    for (const op of edge.ops) {
      const { by, sudo, because } = acl.decide({ path, op });
      const granted = by && because !== 'deny' && because !== 'capability missing';
      if (granted && (sudo || !(edge.sudo || needsSudo({ path: local, op }, this.pkiMounts)))) return by;
    }
    return undefined;
  }
}

/** A name that no rule contains. */
const unusedName = '\0';

/** Returns a path that both patterns match, with an unused name for each wildcard. A rule that denies only some names does not match it. */
function generalPath(a: Pattern, b: Pattern): string | undefined {
  const segments = meet(a, b)?.split('/');
  if (!segments) return undefined;
  for (const [index, segment] of segments.entries()) {
    const fits = (name: string): boolean =>
      [a, b].every((pattern) => matches(pattern, segments.with(index, name).join('/')));
    segments[index] = [unusedName, segment + unusedName].find(fits) ?? segment;
  }
  return segments.join('/');
}
