import type { Environment } from '../../config/environment';
import { digestOf, named } from '../../constructs/terraform/identity';
import { vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import type { Facts, ProjectRecord, RecordedResource } from '../../synth/record';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { blocks, texts } from '../../synth/terraform-json';
import { protectedTypes } from '../guardrails/rules/data-survives';
import { fixedArgumentsOf } from './fixed-arguments';
import { fixedFields } from './fixed-fields';
import { sourcesOf } from './secret-sources';

/**
 * Returns what the next change of the program is compared with. It leaves out disposable environments, which have nothing to lose.
 *
 * @param undeployable Names of the environments that cannot have been deployed. Their next change needs no approval. @default - none
 */
export function recordOf(
  environments: readonly Environment[],
  stacks: readonly SynthesizedStack[],
  undeployable: readonly string[] = [],
): ProjectRecord {
  const kept = environments.filter(({ disposable }) => !disposable);
  const stacksOf = (name: string) =>
    stacks.filter((stack) => stack.environment.name === name && stack.allResources().length > 0);
  return {
    fields: sorted(
      kept.map((one) => [
        one.name,
        { ...(undeployable.includes(one.name) && { undeployable: true }), ...fieldsOf(one) },
      ]),
    ),
    environments: sorted(
      kept.map(({ name }) => [name, sorted(stacksOf(name).map((stack) => [stack.part, resourcesOf(stack)]))]),
    ),
  };
}

export function fieldsOf(environment: Environment): Facts {
  return Object.fromEntries(fixedFields.map(({ name, value }) => [name, value(environment) ?? null]));
}

/** Those that hold data, and those that users name: Vault's objects, and the objects of tenants. */
function resourcesOf(stack: SynthesizedStack): Record<string, RecordedResource> {
  const isListed = (type: string, { id, data }: RecordedResource) =>
    data || (id !== undefined && (type.startsWith('vault_') || stack.part.startsWith('tenant-')));
  return sorted(
    stack.allResources().flatMap((resource) => {
      const entry = entryOf(stack, resource);
      return isListed(resource.type, entry) ? [[resource.address, entry] as const] : [];
    }),
  );
}

/** Describes a resource as the record does. */
export function entryOf(stack: SynthesizedStack, resource: SynthesizedElement): RecordedResource {
  const id = stack.identityOf(resource)?.id;
  const from = stack.moves.history(resource.address).slice(1).at(-1);
  const facts = { ...factsOf(resource), ...sourcesOf(resource) };
  return {
    path: resource.path.replace(`${stack.name}/`, '').replace(/\/Resource$/, ''),
    ...(id !== undefined && { id }),
    ...(from !== undefined && { from }),
    ...(holdsData(resource) && { data: true }),
    ...(Object.keys(facts).length > 0 && { facts }),
  };
}

function holdsData({ type, config }: SynthesizedElement): boolean {
  return protectedTypes.includes(type) || blocks(config['lifecycle']).some((one) => one['prevent_destroy'] === true);
}

/** Leaves out arguments whose changes Terraform ignores, and those that only Terraform can compute. */
function factsOf({ type, config }: SynthesizedElement): Facts {
  const ignored = blocks(config['lifecycle']).flatMap((one) => texts(one['ignore_changes']));
  const values = [...fixedArgumentsOf(type), vaultResources.get(type)?.claims]
    .flatMap((rule) => rule?.names ?? [])
    .filter((name) => !ignored.includes('all') && !ignored.includes(name))
    .map((name) => [name, short(named(type, config).argument(name)) ?? null]);
  return Object.fromEntries(values.filter(([, value]) => !/\$\{\w+[.(]/.test(JSON.stringify(value))));
}

function short(value: unknown): unknown {
  return typeof value === 'string' && value.includes('-----BEGIN') ? `certificate ${digestOf(value)}` : value;
}

/** The order is the same in every locale. */
function sorted<Value>(entries: readonly (readonly [string, Value])[]): Record<string, Value> {
  return Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
