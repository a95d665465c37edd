import { createsMount } from '../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement, SynthesizedStack } from './synthesized-stack';

/** Resolves references between the resources of one stack, as far as their values are known before Terraform runs. */
export class References {
  constructor(private readonly stack: SynthesizedStack) {}

  /** The resource or data source that an expression such as `${vault_mount.kgc.path}` refers to. */
  element(value: unknown): SynthesizedElement | undefined {
    return this.stack.at(attributeIn(value)?.address ?? '');
  }

  /** The value of the attribute that an expression refers to. Other values, and attributes that only Terraform can resolve, stay as they are. */
  text(value: unknown): string {
    const element = this.element(value);
    if (!element) return String(value);
    const { name } = attributeIn(value)!;
    // A mount can have its path by default, and its ID is its path.
    const isMountPath = createsMount(element.type) && /^(id|path|backend)$/.test(name);
    return String(
      element.config[name] ?? (isMountPath ? this.stack.identityOf(element)?.names[0] : undefined) ?? value,
    );
  }

  texts(value: unknown): readonly string[] {
    return [value ?? []].flat().map((item) => this.text(item));
  }

  /** Resolves each reference inside a longer text. */
  inText(text: string): string {
    return text.replace(/\$\{[^{}]+\}/g, (expression) => this.text(expression));
  }

  /** Replaces accessors, which Vault generates, by the paths of their auth methods: `<kubernetes>`. */
  withoutAccessors(text: string): string {
    return text.replace(/\$\{[^{}]+\.accessor\}/g, (expression) => {
      const path = this.element(expression)?.config['path'];
      return path === undefined ? expression : `<${this.text(path).replaceAll('/', ':')}>`;
    });
  }
}

function attributeIn(value: unknown): { readonly address: string; readonly name: string } | undefined {
  const [, address, name] = /^\$\{([\w.-]+)\.(\w+)\}$/.exec(String(value)) ?? [];
  return address && name ? { address, name } : undefined;
}
