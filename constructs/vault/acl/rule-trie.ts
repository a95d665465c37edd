import { compare, matchesBelowHead, type Pattern } from './pattern';
import { PatternIndex } from './pattern-index';

/** With more rules for one head, an index is faster than a scan. */
const SCANNED = 32;

interface Node<Rule> {
  label: string;
  readonly children: Map<number, Node<Rule>>;
  /** Rules with this head, by priority. */
  readonly rules: Rule[];
  index?: PatternIndex<Rule>;
}

/**
 * The rules with wildcards, indexed by the text before their first wildcard.
 *
 * A rule with a later first wildcard always has priority. So the deepest node on the way down a path that has a matching rule decides.
 * Rules that begin with another text are never checked.
 */
export class RuleTrie<Rule extends { readonly pattern: Pattern }> {
  private readonly root: Node<Rule> = newNode('');
  private readonly way: Node<Rule>[] = [];

  constructor(rules: Iterable<Rule>) {
    const nodes = new Set<Node<Rule>>();
    for (const rule of rules) {
      const node = this.nodeAt(rule.pattern.head);
      node.rules.push(rule);
      nodes.add(node);
    }
    for (const node of nodes) {
      node.rules.sort((a, b) => compare(a.pattern, b.pattern).order);
      if (node.rules.length > SCANNED) node.index = new PatternIndex(node.rules, ({ pattern }) => pattern);
    }
  }

  /** Returns the rule that decides `path`. */
  find(path: string): Rule | undefined {
    for (let depth = this.walk(path) - 1; depth >= 0; depth -= 1) {
      const node = this.way[depth]!;
      const rules = node.index?.near({ segments: path.split('/'), open: false }) ?? node.rules;
      for (let index = 0; index < rules.length; index += 1) {
        const rule = rules[index]!;
        if (rule.pattern.kind === 'prefix' || matchesBelowHead(rule.pattern, path)) return rule;
      }
    }
    return undefined;
  }

  /** Collects the nodes with rules on the way down `path` in {@link way}, and returns their number. */
  private walk(path: string): number {
    let node: Node<Rule> | undefined = this.root;
    let depth = 0;
    for (let at = 0; ; ) {
      if (node.rules.length > 0) {
        this.way[depth] = node;
        depth += 1;
      }
      node = node.children.get(path.charCodeAt(at));
      if (!node?.label || !path.startsWith(node.label, at)) return depth;
      at += node.label.length;
    }
  }

  /** Returns the node at the end of `text`. If `text` ends or branches within the label of a node, the node is split. */
  private nodeAt(text: string): Node<Rule> {
    let node = this.root;
    for (let at = 0; at < text.length; ) {
      const child = node.children.get(text.charCodeAt(at));
      if (!child) {
        const leaf = newNode<Rule>(text.slice(at));
        node.children.set(text.charCodeAt(at), leaf);
        return leaf;
      }
      let common = 1;
      while (common < child.label.length && child.label[common] === text[at + common]) common += 1;
      if (common < child.label.length) {
        const upper = newNode<Rule>(child.label.slice(0, common));
        node.children.set(text.charCodeAt(at), upper);
        child.label = child.label.slice(common);
        upper.children.set(child.label.charCodeAt(0), child);
        node = upper;
      } else {
        node = child;
      }
      at += common;
    }
    return node;
  }
}

function newNode<Rule>(label: string): Node<Rule> {
  return { label, children: new Map(), rules: [] };
}
