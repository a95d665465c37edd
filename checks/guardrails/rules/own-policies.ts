import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { leaves } from '../../../synth/terraform-json';
import { endpointBody, policyArgument } from '../../access/method-logins';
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

export const ownPolicies: Guardrail = {
  id: 'SR-OWN-03',
  title: "A tenant's logins, groups and entities give only its own policies",
  why: 'Whoever gets a policy has all of its access. With ci-apply, that is every secret of the environment.',
  check: (stack, all) =>
    (isTenant(stack) ? stack.allResources() : []).flatMap((at) =>
      handedOut(at).flatMap(({ name, value }) => {
        const fix = foreignPolicy(stack, name, value, all);
        return fix ? [{ at, fix }] : [];
      }),
    ),
};

const policiesIn = perEnvironment((stacks) =>
  stacksByName(stacks, (stack) =>
    stack.resources('vault_policy').map((one) => knownText(stack, argumentsOf(one)['name'])?.toLowerCase()),
  ),
);

/** The policies of roles in secrets engines are those of another system, such as Consul. */
function handedOut(at: SynthesizedElement) {
  const described = vaultResources.get(at.type);
  if (!at.type.startsWith('vault_') || (described?.place === 'in engine' && described.mountType)) return [];
  return leaves(endpointBody(at) ?? argumentsOf(at)).filter(({ name }) => policyArgument.test(name));
}

function foreignPolicy(
  stack: SynthesizedStack,
  argument: string,
  value: unknown,
  all?: readonly SynthesizedStack[],
): string | undefined {
  const policy = knownText(stack, value)?.toLowerCase();
  if (policy === undefined) return writeAsText(argument);
  const owners = policiesIn(stack, all).get(policy) ?? [];
  if (policy === 'default' || owners.includes(stack)) return undefined;
  const problem = owners[0]
    ? `The policy '${policy}' belongs to ${ownerName(owners[0])}.`
    : `This tenant has no policy '${policy}'.`;
  return `${problem} Remove it from ${argument}, and grant the access to a principal of this tenant.`;
}
