// An object can change in Vault between `strongroom import` and the first apply. That apply would silently undo the change.
import { isDeepStrictEqual } from 'node:util';
import { adoptionMark } from '../../../constructs/terraform/imports';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks } from '../../../synth/terraform-json';
import type { ResourceChange } from '../../clients/terraform';
import { isEmpty } from '../../project/import/adoption';
import { haveSameRules } from '../../project/import/policy-text';
import { changedAttributes, isUnknown } from '../../review/plan/changed-resource';

/** Returns a sentence for each adopted object that a plan changes while it imports it. */
export function changedAdoptions(stack: SynthesizedStack, changes: readonly ResourceChange[]): readonly string[] {
  const marked = blocks(stack.json['import']).filter((block) => block['//'] === adoptionMark);
  const adopted = new Set(marked.map(({ to }) => to));
  return changes
    .filter(({ address, change }) => change.importing && adopted.has(address))
    .flatMap((resource) => {
      const declared = stack.at(resource.address)!;
      const names = differences(resource);
      if (names.length === 0) return [];
      return (
        `the ${stack.identityOf(declared)!.label} differs from ${declared.path.replace(`${stack.name}/`, '')} in ${names.join(', ')}, ` +
        'and an adoption must change nothing. Write into the program what Vault has, apply it, and change it afterwards.'
      );
    });
}

function differences(resource: ResourceChange): readonly string[] {
  const { type, change } = resource;
  const [before, after] = [change.before ?? {}, change.after ?? {}];
  const known = changedAttributes(resource).filter((name) => !isUnknown(change.after_unknown[name]));
  if (type === 'vault_policy')
    return known.includes('policy') && !haveSameRules(String(before['policy']), String(after['policy']))
      ? ['its rules']
      : [];
  if (type !== 'vault_generic_endpoint') return known.filter((name) => !isSame(before[name], after[name]));
  if (!known.includes('data_json')) return [];
  const [was, is] = [before, after].map((values) => JSON.parse(String(values['data_json'])));
  // A secret gets the label with the names of its fields.
  if (!was.custom_metadata?.fields) delete is.custom_metadata?.fields;
  return Object.keys(is).filter((name) => !isSame(was[name], is[name]));
}

/** The provider reads a single address as a range. */
function isSame(a: unknown, b: unknown): boolean {
  const plain = (value: unknown) =>
    Array.isArray(value) ? value.map((one) => (typeof one === 'string' ? one.replace(/\/32$/, '') : one)) : value;
  return (isEmpty(a) && isEmpty(b)) || isDeepStrictEqual(plain(a), plain(b));
}
