import { groupBy } from './group-by';
import { stanzaToHcl } from './hcl-writer';
import { mergeStanzas } from './merge';
import { type Capability, checkedRule, type PolicyRule } from './rule';

export type { Capability } from './rule';

/** The rules of one Vault policy. */
export class PolicyDocument {
  private readonly added: PolicyRule[] = [];

  /** The rules as they were added. Two calls for one path are two rules. */
  get rules(): readonly PolicyRule[] {
    return this.added;
  }

  allow(path: string, ...capabilities: readonly Capability[]): void {
    this.add({ path, capabilities });
  }

  /** Denies the path, whatever the other policies of a token allow on it. A rule on a more specific path still has priority. */
  deny(path: string): void {
    this.add({ path, capabilities: ['deny'] });
  }

  /**
   * Adds a rule. One leading slash is removed from the path, as in Vault.
   *
   * @throws Error if Vault would refuse the stanza.
   */
  add(rule: PolicyRule): void {
    this.added.push(checkedRule({ ...rule, path: rule.path.replace(/^\//, '') }));
  }

  /** Returns one rule for each path, merged as in Vault and sorted by path. */
  merged(): readonly PolicyRule[] {
    const rules = this.added.map(({ line: _, ...rule }) => rule);
    return [...groupBy(rules, ({ path }) => path).values()]
      .map(mergeStanzas)
      .sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  /**
   * Returns sorted HCL. The same rules always have the same text, so a plan shows only real changes.
   *
   * @throws Error if the rules for one path together are invalid.
   */
  toHcl(): string {
    return this.merged()
      .map((rule) => stanzaToHcl(checkedRule(rule)))
      .join('\n');
  }
}
