import { isDeepStrictEqual } from 'node:util';
import { readValues } from '../../../constructs/platform/values-text';
import { type Block, blocks, isBlock, texts } from '../../../synth/terraform-json';
import type { ResourceChange } from '../../clients/terraform';
import { type ChangedAttribute, shownReleaseValue } from './shown-value';

/**
 * Lists the values that change inside a Helm release. Their names are the program's. A value is shown only if it has the form of a
 * count, a size or a version, and the program itself writes the new one.
 *
 * @param written The release in the program.
 */
export function changedValues({ change }: ResourceChange, written: Block): readonly ChangedAttribute[] {
  const isKnown = (name: string) =>
    change.after?.[name] != null && !JSON.stringify(change.after_unknown[name] ?? '').includes('true');
  const planned = Object.fromEntries(
    ['values', 'set'].map((name) => [name, (isKnown(name) ? change.after : written)?.[name]]),
  );
  try {
    const [own, before, after] = [written, change.before ?? {}, planned].map(sourcesOf);
    return own!.flatMap((values, index) => differences([], values, before![index], after![index]));
  } catch {
    // The message can quote the state.
    return [];
  }
}

/** Each document of `values`, after what `set` has. */
function sourcesOf(release: Block): readonly unknown[] {
  const set = Object.fromEntries(blocks(release['set']).map(({ name, value }) => [name, value]));
  return [set, ...texts(release['values']).flatMap(readValues)];
}

function differences(path: readonly string[], own: unknown, was: unknown, is: unknown): readonly ChangedAttribute[] {
  if (isDeepStrictEqual(was, is)) return [];
  const name = path.join('.');
  const [ownParts, old, current] = [own, was, is].map(partsOf);
  if (ownParts && old && current) {
    const inner = Object.keys(ownParts).flatMap((key) =>
      differences([...path, key], ownParts[key], old[key], current[key]),
    );
    // Only the state has the name of a value that is removed.
    const hasRemoved = name !== '' && Object.keys(old).some((key) => !Object.hasOwn(ownParts, key));
    return hasRemoved ? [...inner, { name }] : inner;
  }
  // Terraform has not resolved the expression yet, so the difference says nothing.
  const isOpen = was !== undefined && JSON.stringify(is ?? '').includes('${') && !JSON.stringify(was).includes('${');
  if (name === '' || isOpen) return [];
  const [before, after] = [was, is].map((value) => shownReleaseValue(name, value));
  return [before !== undefined && after !== undefined && is === own ? { name, before, after } : { name }];
}

/** The fields of an object, or the items of a list by their names, such as `Certificate/vault-ca`. */
function partsOf(value: unknown): Block | undefined {
  if (!Array.isArray(value)) return isBlock(value) ? value : undefined;
  const named = blocks(value).flatMap((item) => {
    const [{ name, namespace } = item] = blocks(item['metadata']);
    return typeof name === 'string' ? [[[item['kind'], namespace, name].filter(Boolean).join('/'), item] as const] : [];
  });
  return new Map(named).size === value.length ? Object.fromEntries(named) : undefined;
}
