import { parseWith } from '../../../constructs/vault/acl/parse';
import type { PolicyDocument } from '../../../constructs/vault/acl/policy-document';

/** Returns the rules that Vault applies, without the parts of the text that it ignores. */
export function documentOf(text: string): PolicyDocument {
  return parseWith(text, () => {});
}

/** Whether two texts of a policy give the same access. */
export function haveSameRules(a: string, b: string): boolean {
  return a === b || documentOf(a).toHcl() === documentOf(b).toHcl();
}

const tokens = /"(?:[^"\\\n]|\\.)*"|(?:#|\/\/)+(.*)|\/\*([\s\S]*?)\*\/|[{}\n]/g;

/** Returns the lines of the comments in a policy, by the path of the stanza that they are above or in. */
export function commentsOf(text: string): ReadonlyMap<string, readonly string[]> {
  const { rules } = documentOf(text);
  const comments = new Map<string, readonly string[]>();
  let [line, depth, closedAt] = [1, 0, 0];
  for (const [token, short, long] of text.matchAll(tokens)) {
    const comment = (short ?? long)?.split('\n').map((one) => one.replace(/^\s*\*/, '').trim());
    if (comment) {
      const next = depth === 0 && closedAt < line ? rules.find((rule) => rule.line! >= line) : undefined;
      const { path = '' } = next ?? rules.findLast((rule) => rule.line! <= line) ?? {};
      comments.set(path, [...(comments.get(path) ?? []), ...comment.filter(Boolean)]);
    }
    if (token === '{') depth++;
    if (token === '}') [depth, closedAt] = [depth - 1, line];
    line += token.split('\n').length - 1;
  }
  return comments;
}
