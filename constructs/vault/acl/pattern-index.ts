import { groupBy } from './group-by';
import type { Pattern } from './pattern';

type Shape = Pick<Pattern, 'segments' | 'open'>;

interface Entry extends Shape {
  readonly position: number;
}

/** A node with so few patterns returns them all. */
const FEW = 4;

/** Finds the patterns that can match a path in common with a given one, without a look at the others. */
export class PatternIndex<Item> {
  private readonly root: Node;

  constructor(
    private readonly items: readonly Item[],
    shapeOf: (item: Item) => Shape,
  ) {
    const entries = items.map(shapeOf).map(({ segments, open }, position) => ({ segments, open, position }));
    this.root = new Node(entries, 0);
  }

  /** Returns all items that overlap with the shape, in their order. A few others can be among them, so the caller must check each. */
  near({ segments, open }: Shape): Item[] {
    const found: (readonly Entry[])[] = [];
    const nodes = [this.root];
    for (let node = nodes.pop(); node; node = nodes.pop()) {
      const segment = segments[node.depth];
      if (node.entries.length <= FEW) found.push(node.entries);
      else if (segment === undefined) found.push(node.branches.ended);
      else node.visit(segment, open && node.depth === segments.length - 1, found, nodes);
    }
    const positions = new Set(found.flatMap((entries) => entries.map(({ position }) => position)));
    return [...positions].sort((a, b) => a - b).map((position) => this.items[position]!);
  }
}

/** Patterns whose segments before `depth` are checked. */
class Node {
  private built: Branches | undefined;

  constructor(
    readonly entries: readonly Entry[],
    readonly depth: number,
  ) {}

  /** Built on first use, because most nodes are never visited. */
  get branches(): Branches {
    this.built ??= branchesOf(this.entries, this.depth);
    return this.built;
  }

  /** @param open Whether the segment is followed by the final `*`. */
  visit(segment: string, open: boolean, found: (readonly Entry[])[], nodes: Node[]): void {
    const { children, any, starred, lengths, names } = this.branches;
    if (segment === '+' && !open) {
      for (const entries of starred.values()) found.push(entries);
      nodes.push(any);
      return;
    }
    for (const length of lengths) if (length <= segment.length) found.push(starred.get(segment.slice(0, length)) ?? []);
    if (!open) {
      for (const child of [children.get(segment), children.get('+')]) if (child) nodes.push(child);
      return;
    }
    found.push(children.get('+')?.entries ?? []);
    for (let index = firstFrom(names, segment); names[index]?.startsWith(segment); index += 1)
      found.push(children.get(names[index]!)?.entries ?? [], starred.get(names[index]!) ?? []);
  }
}

interface Branches {
  /** Patterns without a segment at this depth. */
  readonly ended: readonly Entry[];
  /** Patterns that end at this depth with `*`, by the text before it. */
  readonly starred: ReadonlyMap<string, readonly Entry[]>;
  /** Lengths of the keys of `starred`. */
  readonly lengths: ReadonlySet<number>;
  /** All other patterns, by their segment. */
  readonly children: ReadonlyMap<string, Node>;
  /** The patterns of all children together, for a `+`. */
  readonly any: Node;
  /** Keys of `starred` and `children`, sorted. */
  readonly names: readonly string[];
}

function branchesOf(entries: readonly Entry[], depth: number): Branches {
  const kinds = groupBy(entries, ({ segments, open }) =>
    segments.length === depth ? 'ended' : open && segments.length === depth + 1 ? 'starred' : 'longer',
  );
  const bySegment = (kind: 'starred' | 'longer') => groupBy(kinds.get(kind) ?? [], ({ segments }) => segments[depth]!);
  const starred = bySegment('starred');
  const children = new Map([...bySegment('longer')].map(([name, group]) => [name, new Node(group, depth + 1)]));
  return {
    ended: kinds.get('ended') ?? [],
    starred,
    lengths: new Set([...starred.keys()].map(({ length }) => length)),
    children,
    any: new Node(kinds.get('longer') ?? [], depth + 1),
    names: [...new Set([...starred.keys(), ...children.keys()])].sort(),
  };
}

/** Returns the index of the first name that is not before `start`. */
function firstFrom(sorted: readonly string[], start: string): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! < start) low = middle + 1;
    else high = middle;
  }
  return low;
}
