import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { mountAt, pathOf, type Target } from '../../owners/mounts';
import { argumentsOf, isTenant, knownText, ownerName, writeAsText } from '../../owners/owner';
import type { Guardrail } from '../guardrail';

export const ownMounts: Guardrail = {
  id: 'SR-OWN-01',
  title: "A tenant writes only to its own mounts in Vault, and adds only roles to the platform's auth methods",
  why: "CI applies every tenant with the same policy. One tenant could replace another's database roles, sign with its authority, or change who verifies logins.",
  check: (stack, all) => {
    if (!isTenant(stack)) return [];
    const typed = [
      ...stack.allResources().map((at) => ({ at, type: vaultResources.get(at.type) })),
      ...stack.allEphemeral().map((at) => ({ at, type: ephemeralType(at) })),
    ];
    return typed
      .filter(({ at }) => at.type.startsWith('vault_'))
      .flatMap(({ at, type }) => {
        const fix = leavingName(stack, at) ?? foreignPlace(stack, at, type, all);
        return fix ? [{ at, fix }] : [];
      });
  },
};

/** An ephemeral resource sends a request too, and its arguments follow one pattern. */
function ephemeralType({ type, config }: SynthesizedElement): Target {
  const argument = ['mount', 'backend', 'path'].find((name) => name in config) ?? 'backend';
  const place = type.includes('_auth_') ? 'in auth method' : 'in engine';
  return { place, argument, fallback: type.split('_')[1]! };
}

/** Arguments that become a part of the URL. */
const inUrl = /^(backend|mount|path|name|role|roleset|team|user|issuer_ref|key_ref|(role|key|cert|group|user)_?name)$/;

/** Vault's client resolves `..` and doubled slashes before it sends a request. */
function leavingName(stack: SynthesizedStack, at: SynthesizedElement): string | undefined {
  // These are not in a URL, and can be one.
  if (/^vault_(identity_\w+_alias|pki_secret_backend_config_cluster)$/.test(at.type)) return undefined;
  const [argument] =
    Object.entries(argumentsOf(at)).find(
      ([name, value]) => inUrl.test(name) && /(^|\/)\.\.?(\/|$)|\/\//.test(knownText(stack, value) ?? ''),
    ) ?? [];
  return (
    argument && `Write ${argument} without '.', '..' and empty segments. They can lead to the path of another owner.`
  );
}

function foreignPlace(
  stack: SynthesizedStack,
  at: SynthesizedElement,
  type: Target | undefined,
  all?: readonly SynthesizedStack[],
): string | undefined {
  const forPlatform = 'Move it to a stack of the platform, with extend in strongroom.config.ts.';
  if (!type) return `The owner of a ${at.type} is unknown. ${forPlatform}`;
  const { place, argument } = type;
  if (place === 'name' || place === 'in object') return undefined;
  const isGlobalQuota = at.type.startsWith('vault_quota_') && !at.config['path'];
  if (place === 'platform' || isGlobalQuota) return `This ${at.type} applies to all of Vault. ${forPlatform}`;
  const path = pathOf(stack, at, type);
  if (!path) return writeAsText(argument);
  const mount = mountAt(path, stack, all);
  if (mount?.owner === stack) return undefined;
  const isShared = !mount || (mount.path === path && !(mount.owner && isTenant(mount.owner)));
  if (place === 'role' && isShared) return undefined;
  const problem = mount
    ? `'${mount.path}' belongs to ${ownerName(mount.owner)}.`
    : `No stack creates a mount for '${path}'.`;
  return `${problem} Set ${argument} to a mount of this tenant, or move the resource to the owner's stack.`;
}
