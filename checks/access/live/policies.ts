import { UserError } from '../../../constructs/user-error';
import type { Policy } from '../../../constructs/vault/acl/acl';
import type { FindingOf } from '../../../constructs/vault/acl/finding';
import { parseWith } from '../../../constructs/vault/acl/parse';
import { directivesIn } from '../../../constructs/vault/acl/templates';
import { namespacesIn, type Unreadable, type VaultContents } from './contents';

/** One namespace of the report, with its contents. */
export interface Scope {
  /** Its path relative to the top namespace of the report. The report puts it before the paths and policy names of this namespace. */
  readonly prefix: string;
  readonly contents: VaultContents;
}

export function scopesOf(top: VaultContents): readonly Scope[] {
  return namespacesIn(top).map((contents) => ({ prefix: contents.namespace.slice(top.namespace.length), contents }));
}

export interface ParsedPolicy extends Policy {
  readonly namespace: string;
  /** The expressions inside its `{{…}}` templates, such as `identity.entity.name`. */
  readonly directives: readonly string[];
  /** Whether its templates give each entity different access. The rules of `default` that let an entity read its own record do not count. */
  readonly isPersonal: boolean;
}

/** The policies of all namespaces. */
export class ParsedPolicies {
  readonly byName = new Map<string, ParsedPolicy>();
  /** Findings about parts of a policy's text that Vault ignores. */
  readonly ignored: FindingOf<string>[] = [];
  readonly unreadable: Unreadable[] = [];

  constructor(scopes: readonly Scope[]) {
    for (const { prefix, contents } of scopes) {
      for (const { name, text } of contents.policies) {
        try {
          this.add(prefix + name, prefix, text);
        } catch (error) {
          if (!(error instanceof UserError)) throw error;
          const reason = `the policy does not parse: ${error.message}`;
          this.unreadable.push({ path: `${prefix}sys/policies/acl/${name}`, reason });
        }
      }
    }
  }

  /** Returns the policies with these names. It skips unknown names, as Vault does. */
  named(names: readonly string[]): readonly ParsedPolicy[] {
    return names.flatMap((name) => this.byName.get(name) ?? []);
  }

  private add(name: string, namespace: string, text: string): void {
    const { rules } = parseWith(text, (line, message) => {
      this.ignored.push({ lint: 'ignored-text', policy: name, line, message });
    });
    const templates = rules.map(({ path }) => path).filter((path) => path.includes('{{'));
    this.byName.set(name, {
      name,
      namespace,
      rules,
      directives: [...new Set(templates.flatMap(directivesIn))],
      isPersonal: templates.some((path) => !/^identity\/entity\/(id|name)\/\{\{identity\.entity\.\1\}\}$/.test(path)),
    });
  }
}

/** Whether this is `default-ceiling`. Vault 2 creates that policy for its agent registry, and no login has it. */
export function isCeiling({ name, namespace = '' }: Policy): boolean {
  return name === `${namespace}default-ceiling`;
}
