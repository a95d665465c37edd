import type { Identity } from '../../../constructs/terraform/identity';
import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import { References } from '../../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { mountAt } from '../../owners/mounts';
import {
  argumentsOf,
  isTenant,
  knownText,
  ownerName,
  perEnvironment,
  stacksByName,
  writeAsText,
} from '../../owners/owner';
import type { Guardrail } from '../guardrail';

export const ownNames: Guardrail = {
  id: 'SR-OWN-02',
  title: 'A tenant changes only its own policies, roles, groups, entities and releases',
  why: 'Vault replaces an object that has the same name, and a new member of a group gets all policies of that group.',
  check: (stack, all) =>
    (isTenant(stack) ? stack.allResources() : []).flatMap((at) => {
      const fix = takenName(stack, at, all) ?? foreignObject(stack, at) ?? foreignAlias(stack, at, all);
      return fix ? [{ at, fix }] : [];
    }),
};

/** Objects that Vault creates. */
const builtIn =
  /^(sys\/policies\/acl\/(default|root|response-wrapping|control-group)|identity\/oidc\/((key|provider)\/default|assignment\/allow_all))$/;

const namesIn = perEnvironment((stacks) =>
  stacksByName(stacks, (stack) => stack.allResources().map((resource) => nameOf(stack, resource)?.id)),
);

function nameOf(stack: SynthesizedStack, resource: SynthesizedElement): Pick<Identity, 'id' | 'label'> | undefined {
  // A second provider block can connect to the same Vault.
  const { provider: _, ...config } = argumentsOf(resource);
  if (isAlias(resource)) {
    const [method, name] = [config['mount_accessor'], config['name']].map((value) => knownText(stack, value));
    if (method === undefined || name === undefined) return undefined;
    return { id: `${resource.type} ${method} ${name.toLowerCase()}`, label: `alias '${name}'` };
  }
  // The owner of their mount decides about all that is inside.
  if (vaultResources.get(resource.type)?.place.match(/^in (engine|auth method)$/)) return undefined;
  return stack.identityOf({ ...resource, config, written: config });
}

function takenName(
  stack: SynthesizedStack,
  at: SynthesizedElement,
  all?: readonly SynthesizedStack[],
): string | undefined {
  const name = nameOf(stack, at);
  if (!name) return needsName(stack, at, all) ? writeAsText('its name, without count or for_each,') : undefined;
  const other = namesIn(stack, all)
    .get(name.id)
    ?.find((one) => one !== stack);
  if (!other && !builtIn.test(name.id)) return undefined;
  return `The ${name.label} belongs to ${ownerName(other)}. Use another name, for example with the tenant in front.`;
}

/** Whether other stacks create objects in the same place. */
function needsName(stack: SynthesizedStack, at: SynthesizedElement, all?: readonly SynthesizedStack[]): boolean {
  const type = vaultResources.get(at.type);
  if (type?.place !== 'role') return type?.place === 'name' && 'name' in at.config;
  const method = knownText(stack, argumentsOf(at)[type.argument] || type.fallback);
  return mountAt(`auth/${method}`, stack, all)?.owner !== stack;
}

function foreignObject(stack: SynthesizedStack, at: SynthesizedElement): string | undefined {
  const type = vaultResources.get(at.type);
  if (type?.place !== 'in object') return undefined;
  const value = at.config[type.argument];
  const target = new References(stack).element(value);
  const isOwn = target
    ? /^vault_identity_(group|entity|oidc_key)\./.test(target.address)
    : stack
        .resources('vault_identity_oidc_key')
        .some(({ config }) => type.argument === 'key_name' && config['name'] === value);
  if (isOwn) return undefined;
  return `Set ${type.argument} to a resource of this tenant. To give a policy to a group of the platform, use GroupPolicy.`;
}

/** An alias decides which entity or group a login gets. */
function foreignAlias(
  stack: SynthesizedStack,
  at: SynthesizedElement,
  all?: readonly SynthesizedStack[],
): string | undefined {
  if (!isAlias(at)) return undefined;
  const [, method] = /^\(sys\/(auth\/.+)\)$/.exec(knownText(stack, argumentsOf(at)['mount_accessor']) ?? '') ?? [];
  if (!method)
    return 'Take mount_accessor from an auth method of this tenant, or from the data source vault_auth_backend.';
  const { owner } = mountAt(method, stack, all) ?? {};
  if (!owner || owner === stack || !isTenant(owner)) return undefined;
  return `'${method}' belongs to ${ownerName(owner)}. Use an auth method of this tenant or of the platform.`;
}

function isAlias({ type }: SynthesizedElement): boolean {
  return /^vault_identity_\w+_alias$/.test(type);
}
