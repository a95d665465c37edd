import {
  DefaultTokenResolver,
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
      // With `preparing`, CDKTF adds an output to the other stack for each reference, and a remote state to this stack.
      const resolve = resolverOf(stack, true);
      for (const element of elementsOf(stack)) {
        if (!resolved.has(element)) resolved.set(element, resolve(element.toTerraform()) as Json);
      }
    }
  }
  return stacks.map((stack) => {
    const metadata = { version: stack.node.tryGetContext('cdktfVersion'), stackName: stack.node.id, backend: 'local' };
    const outputs = {};
    const json: Json = { '//': { metadata, outputs } };
    const resolve = resolverOf(stack, false);
    for (const element of elementsOf(stack)) {
      merge(metadata, resolve(element.toMetadata()) as Json);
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

/** CDKTF searches every text and every key for tokens, several times. So it only gets the values that can have one, and each text once. */
function resolverOf(scope: TerraformStack, preparing: boolean): (value: unknown) => unknown {
  const options = { scope, preparing, resolver };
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
