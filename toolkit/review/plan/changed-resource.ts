import { isDeepStrictEqual } from 'node:util';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { changedValues } from './release-values';
import { type ChangedAttribute, shownValue } from './shown-value';

/** Planned action of Terraform. `forget` removes a resource from the state only, and `move` changes only its address there. */
type Action = 'create' | 'import' | 'move' | 'update' | 'replace' | 'delete' | 'forget';

/** A resource that a plan changes: names, and the values that {@link shownValue} allows. */
export interface ChangedResource {
  readonly action: Action;
  readonly type: string;
  /** Construct path below the stack. */
  readonly path: string;
  /** For an update, those that change. For a replacement, those that cause it. */
  readonly attributes: readonly ChangedAttribute[];
  /** What changes inside a Helm release that is updated. */
  readonly values?: readonly ChangedAttribute[];
  /** Present if the resource is imported or moved before its action. */
  readonly also?: 'import' | 'move';
}

export function changedResources(stack: SynthesizedStack, plan: Plan): readonly ChangedResource[] {
  const paths = new Map(stack.allResources().map(({ address, path }) => [address, path]));
  return (plan.resource_changes ?? []).flatMap((resource) => {
    const action = actionOf(resource);
    if (!action) return [];
    const { address, type } = resource;
    // The name of a resource is its construct path or its name in Vault, with other separators and a hash at the end.
    const former = () =>
      address
        .replace(/^\w+\._?/, '')
        .replace(/_[\dA-F]{8}$/, '')
        .replaceAll('_', '/');
    const path = paths.get(address) ?? former();
    const attributes = attributesOf(resource, action);
    const release = type === 'helm_release' && action === 'update' && stack.at(address);
    const values = release ? changedValues(resource, release.config) : [];
    const also = inStateOf(resource);
    return {
      action,
      type,
      path: path.replace(`${stack.name}/`, '').replace(/\/Resource$/, ''),
      attributes,
      ...(values.length > 0 && { values }),
      ...(also && also !== action && { also }),
    };
  });
}

function actionOf(resource: ResourceChange): Action | undefined {
  const { actions } = resource.change;
  if (resource.address.startsWith('data.')) return undefined;
  if (actions.length > 1) return 'replace';
  return actions[0] === 'no-op' ? inStateOf(resource) : (actions[0] as Action);
}

function inStateOf({ previous_address, change }: ResourceChange): 'import' | 'move' | undefined {
  return change.importing ? 'import' : previous_address === undefined ? undefined : 'move';
}

/** Names of the attributes that an update changes. */
export function changedAttributes({ change }: ResourceChange): readonly string[] {
  const { before, after, after_unknown: unknown } = change;
  const names = new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {}), ...Object.keys(unknown)]);
  const isKept = (name: string) => isDeepStrictEqual(before?.[name] ?? null, after?.[name] ?? null);
  return [...names].filter((name) => isUnknown(unknown[name]) || !isKept(name)).sort();
}

function attributesOf(resource: ResourceChange, action: Action): readonly ChangedAttribute[] {
  const { before, after, replace_paths: causes = [] } = resource.change;
  if (action !== 'update' && action !== 'replace') return [];
  const names = action === 'update' ? changedAttributes(resource) : [...new Set(causes.map(([name]) => String(name)))];
  return names.map((name) => {
    const [was, is] = [before, after].map((values) => shownValue(resource.type, name, values?.[name]));
    return { name, ...(was !== undefined && { before: was }), ...(is !== undefined && { after: is }) };
  });
}

/** Terraform marks unknown values, also inside lists and objects, with `true`. */
export function isUnknown(marks: unknown): boolean {
  return marks === true || (typeof marks === 'object' && marks !== null && Object.values(marks).some(isUnknown));
}
