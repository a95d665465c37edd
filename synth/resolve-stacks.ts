import {
  DefaultTokenResolver,
  type ResolveOptions,
  StringConcat,
  TerraformElement,
  TerraformOutput,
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
  const resolved = new Map<TerraformElement, Json>();
  for (let before = -1; before < resolved.size; ) {
    before = resolved.size;
    for (const stack of stacks) {
      for (const element of elementsOf(stack)) {
        // With `preparing`, CDKTF adds an output to the other stack for each reference, and a remote state to this stack.
        if (!resolved.has(element)) resolved.set(element, resolve(stack, element.toTerraform(), true));
      }
    }
  }
  return stacks.map((stack) => {
    const metadata = { version: stack.node.tryGetContext('cdktfVersion'), stackName: stack.node.id, backend: 'local' };
    const outputs = {};
    const json: Json = { '//': { metadata, outputs } };
    for (const element of elementsOf(stack)) {
      merge(metadata, resolve(stack, element.toMetadata(), false));
      merge(json, resolved.get(element)!);
      if (TerraformOutput.isTerraformOutput(element)) merge(outputs, nested(element));
    }
    return json;
  });
}

/** Merges objects and joins lists. Unlike CDKTF's `deepMerge`, it does not copy what only `source` has. */
function merge(target: Json, source: Json): void {
  for (const [key, value] of Object.entries(source)) {
    const there = target[key];
    if (isBlock(there) && isBlock(value)) merge(there, value);
    else target[key] = Array.isArray(there) && Array.isArray(value) ? [...there, ...value] : value;
  }
}

function elementsOf(stack: TerraformStack): readonly TerraformElement[] {
  return stack.node.findAll().filter((node): node is TerraformElement => TerraformElement.isTerraformElement(node));
}

const resolver = new DefaultTokenResolver(new StringConcat());

function resolve(scope: TerraformStack, value: Json, preparing: boolean): Json {
  return resolveTokens(value, { scope, preparing, resolver }) as Json;
}

/** CDKTF searches every text and every key for tokens, several times. So it only gets the values that can have one. */
function resolveTokens(value: unknown, options: ResolveOptions): unknown {
  if (typeof value === 'string' && hasNoToken(value)) return value;
  if (value === undefined || typeof value === 'boolean' || Number.isSafeInteger(value)) return value;
  // A list token is a list of one text or number.
  if (Array.isArray(value) && value.every((item) => isBlock(item) || (typeof item === 'string' && hasNoToken(item)))) {
    return value.map((item) => resolveTokens(item, options)).filter((item) => item !== undefined);
  }
  if (!isPlainObject(value) || !Object.keys(value).every(hasNoToken)) return Tokenization.resolve(value, options);
  const resolved: Json = {};
  for (const key in value) {
    const result = resolveTokens(value[key], options);
    if (result !== undefined) resolved[key] = result;
  }
  return resolved;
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
