import {
  DefaultTokenResolver,
  StringConcat,
  TerraformDataSource,
  TerraformResource,
  type TerraformStack,
  Token,
  Tokenization,
} from 'cdktf';
import { type Identity, identityOf, type Named, named } from '../constructs/terraform/identity';

/** Reads the arguments of a resource from its inputs and overrides, which is much faster than synthesizing it. It resolves no tokens. */
export function inputsOf(resource: TerraformResource): Named {
  // CDKTF has no public getter for overrides.
  const { rawOverrides } = resource as unknown as { readonly rawOverrides: Readonly<Record<string, unknown>> };
  const meta: Readonly<Record<string, unknown>> = {
    count: resource.count,
    for_each: resource.forEach,
    provider: resource.provider?.fqn,
  };
  const argument = (name: string): unknown => {
    const [first = '', nested] = name.split('.');
    const candidates = [rawOverrides[first], meta[first] ?? Reflect.get(resource, `${camelCase(first)}Input`)];
    return candidates.map((value) => (nested ? value?.[nested] : value)).find((value) => value !== undefined);
  };
  return { type: resource.terraformResourceType, argument };
}

/** Returns the name that the bindings have for an argument. */
export function camelCase(argument: string): string {
  return argument.replace(/_(\w)/g, (_, letter) => letter.toUpperCase());
}

const resolver = new DefaultTokenResolver(new StringConcat());

/** Resolves references between the resources of a complete stack, before it is synthesized. */
export class ResourceReader {
  private byAddress: ReadonlyMap<string, TerraformResource | TerraformDataSource> | undefined;

  constructor(private readonly stack: TerraformStack) {}

  identityOf(resource: TerraformResource): Identity | undefined {
    return identityOf(this.resolved(resource), (address) => this.at(address));
  }

  /** Returns a text with its references resolved. It keeps its tokens if only Terraform can compute it. */
  text(value: unknown): string | undefined {
    if (typeof value !== 'string') return undefined;
    if (!Token.isUnresolved(value)) return value;
    // The identity of a generic endpoint is its path.
    const endpoint = named('vault_generic_endpoint', { path: this.resolve(value) });
    return identityOf(endpoint, (address) => this.at(address))?.names[0] ?? value;
  }

  /** Returns the resource or data source of this stack, if a value is one of its attributes. */
  referredBy(value: unknown): TerraformResource | TerraformDataSource | undefined {
    const address = /^\$\{(.+)\.\w+\}$/.exec(String(this.resolve(value)))?.[1];
    return address === undefined ? undefined : this.elementAt(address);
  }

  private at(address: string): Named | undefined {
    const element = this.elementAt(address);
    return element instanceof TerraformResource ? this.resolved(element) : undefined;
  }

  private elementAt(address: string): TerraformResource | TerraformDataSource | undefined {
    this.byAddress ??= new Map(
      this.stack.node
        .findAll()
        .filter((node) => node instanceof TerraformResource || node instanceof TerraformDataSource)
        .map((element) => [
          `${element instanceof TerraformDataSource ? 'data.' : ''}${element.terraformResourceType}.${element.friendlyUniqueId}`,
          element,
        ]),
    );
    return this.byAddress.get(address);
  }

  private resolved(resource: TerraformResource): Named {
    const { type, argument } = inputsOf(resource);
    return { type, argument: (name) => this.resolve(argument(name)) };
  }

  private resolve(value: unknown): unknown {
    if (typeof value !== 'string' || !Token.isUnresolved(value)) return value;
    return Tokenization.resolve(value, { scope: this.stack, resolver });
  }
}

/** Returns the resources of Vault among constructs, each with the reader of its stack. */
export function* vaultResourcesIn(
  constructs: readonly unknown[],
): Iterable<{ readonly resource: TerraformResource; readonly reader: ResourceReader }> {
  const readers = new Map<TerraformStack, ResourceReader>();
  for (const resource of constructs) {
    if (!(resource instanceof TerraformResource) || !resource.terraformResourceType.startsWith('vault_')) continue;
    const reader = readers.get(resource.cdktfStack) ?? new ResourceReader(resource.cdktfStack);
    readers.set(resource.cdktfStack, reader);
    yield { resource, reader };
  }
}
