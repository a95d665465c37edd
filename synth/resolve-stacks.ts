import {
  DefaultTokenResolver,
  StringConcat,
  TerraformElement,
  TerraformOutput,
  TerraformResource,
  type TerraformStack,
  Tokenization,
} from 'cdktf';
import { type Block, isBlock } from './terraform-json';

type Json = Record<string, unknown>;

/**
 * Returns the Terraform JSON of each stack, as `App.synth` would write it. CDKTF resolves the tokens of every element four times, which takes
 * most of the time. This function resolves them once.
 *
 * @param stacks All stacks of an app, after their aspects ran. All are needed, because a reference to another stack adds an output there.
 */
export function resolveStacks(stacks: readonly TerraformStack[]): readonly Block[] {
  const files = stacks.map((stack) => new TerraformFile(stack));
  // For each reference to another stack, CDKTF adds an output there and a remote state here. The next round finds them.
  while (files.filter((file) => file.addNewElements()).length > 0);
  return files.map(({ json }) => json);
}

/** Content of one `cdk.tf.json`. */
class TerraformFile {
  readonly json: Json;
  private readonly metadata: Json;
  private readonly outputs: Json = {};
  private readonly added = new Set<TerraformElement>();
  private readonly resolve: (value: unknown) => unknown;

  constructor(private readonly stack: TerraformStack) {
    this.metadata = { version: stack.node.tryGetContext('cdktfVersion'), stackName: stack.node.id, backend: 'local' };
    this.json = { '//': { metadata: this.metadata, outputs: this.outputs } };
    this.resolve = resolverOf(stack);
  }

  /** @returns whether the stack had new elements. */
  addNewElements(): boolean {
    const before = this.added.size;
    for (const element of this.stack.node.findAll()) {
      if (!TerraformElement.isTerraformElement(element) || this.added.has(element)) continue;
      this.added.add(element);
      const metadata = this.resolve(element.toMetadata()) as Json;
      // Overrides, imports and moves are in the metadata.
      if (Object.keys(metadata).length === 0 && this.addPlainResource(element)) continue;
      merge(this.metadata, metadata);
      merge(this.json, this.resolve(element.toTerraform()) as Json);
      if (TerraformOutput.isTerraformOutput(element)) merge(this.outputs, nested(element));
    }
    return this.added.size > before;
  }

  /**
   * Adds a resource that has no meta-arguments except `depends_on` and `provider`, as `toTerraform` would, but faster.
   *
   * @returns false for any other element.
   */
  private addPlainResource(element: TerraformElement): boolean {
    if (element.toTerraform !== TerraformResource.prototype.toTerraform) return false;
    const resource = element as TerraformResource;
    const { node, provisioners, terraformResourceType: type, friendlyUniqueId: uniqueId } = resource;
    const { dependsOn, provider, count, forEach, lifecycle, connection } = resource.terraformMetaArguments;
    if ((count ?? forEach ?? lifecycle ?? connection ?? provisioners) !== undefined) return false;
    let config: Json;
    try {
      config = this.resolve(resource['synthesizeAttributes']()) as Json;
    } catch {
      // A dynamic block, or a mistake that `toTerraform` will report again.
      return false;
    }
    if (dependsOn) config['depends_on'] = this.resolve(dependsOn);
    if (provider) config['provider'] = this.resolve(provider);
    config['//'] = { metadata: { path: node.path, uniqueId } };
    this.json['resource'] ??= {};
    const byType = this.json['resource'] as Record<string, Json>;
    byType[type] ??= Object.create(null);
    if (byType[type]![uniqueId]) return false;
    byType[type]![uniqueId] = config;
    return true;
  }
}

/** Merges objects and joins lists. Unlike CDKTF's `deepMerge`, it does not copy what only `source` has. */
function merge(target: Json, source: Json): void {
  for (const [key, value] of Object.entries(source)) {
    const there = target[key];
    if (isBlock(there) && isBlock(value)) merge(there, value);
    else target[key] = Array.isArray(there) && Array.isArray(value) ? [...there, ...value] : value;
  }
}

const resolver = new DefaultTokenResolver(new StringConcat());

/** CDKTF searches every text and every key for tokens, several times. So it only gets the values that can have one, and each text once. */
function resolverOf(scope: TerraformStack): (value: unknown) => unknown {
  // With `preparing`, CDKTF connects the stacks that refer to each other.
  const options = { scope, preparing: true, resolver };
  const texts = new Map<string, unknown>();
  return function resolve(value): unknown {
    if (typeof value === 'string') {
      if (hasNoToken(value)) return value;
      if (!texts.has(value)) texts.set(value, Tokenization.resolve(value, options));
      return texts.get(value);
    }
    if (typeof value === 'boolean' || Number.isSafeInteger(value)) return value;
    if (Array.isArray(value) && value.every(isNoListToken))
      return value.map(resolve).filter((item) => item !== undefined);
    if (!isPlainObject(value)) return Tokenization.resolve(value, options);
    const resolved: Json = {};
    for (const key in value) {
      // Most arguments of a resource are not set.
      if (value[key] === undefined) continue;
      if (!hasNoToken(key)) return Tokenization.resolve(value, options);
      const result = resolve(value[key]);
      if (result !== undefined) resolved[key] = result;
    }
    return resolved;
  };
}

/** A list token is a list of one number, or of one text `#{TfToken[…]}`. */
function isNoListToken(item: unknown): boolean {
  return isBlock(item) || (typeof item === 'string' && !item.includes('#{TfToken['));
}

/** Tokens in a text are `${TfToken[…]}` or, for numbers, a number with an exponent. */
function hasNoToken(text: string): boolean {
  return !/Token|e\+/.test(text);
}

function isPlainObject(value: unknown): value is Json {
  return isBlock(value) && Object.getPrototypeOf(value) === Object.prototype && !Tokenization.isResolvable(value);
}

/** Returns the ID of an output, nested by its construct path: `{ "dev-network": { "vpc": "vpc_1234" } }`. */
function nested({ node, friendlyUniqueId }: TerraformOutput): Json {
  return node.path
    .split('/')
    .reduceRight<Json | string>((inner, part) => ({ [part]: inner }), friendlyUniqueId) as Json;
}
