import { authKind, engineKind, vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { type Leaf, leaves } from '../../../synth/terraform-json';
import type { Finding, Guardrail } from '../guardrail';

/**
 * Arguments that need Vault Enterprise. These lists are for version 5.6 of the Vault provider and Vault 1.21: check them when either changes.
 *
 * The community edition refuses most of the features at apply. It silently ignores `seal_wrap`, `external_entropy_access` and control groups.
 */
const enterpriseArguments =
  /^(namespace|seal_wrap|external_entropy_access|allowed_managed_keys|managed_key_(id|name)|identity_token_\w+|disable_upgrade_migration|group_by|secondary_rate|self_managed|self_managed_password|skip_import_rotation|unified_crl\w*|cross_cluster_revocation|tidy_cert_metadata|tidy_cmpv2_nonce_store|tidy_cross_cluster_revoked_certs|tidy_revocation_queue|no_store_metadata)$/;

/** Arguments for the scheduled rotation of Vault's own credentials. Other resources have the same arguments in every edition. */
const enterpriseRotation = /^(rotation_(period|schedule|window)|disable_automated_rotation)$/;
const rotatesInEveryEdition = /^vault_(\w+_static_role|identity_oidc_key)$/;

export const communityEdition: Guardrail = {
  id: 'SR-VAULT-01',
  title: 'Stacks use no feature of Vault Enterprise',
  why: 'The community edition refuses such a feature at apply, or silently ignores it: a control group would protect nothing.',
  // Only Vault Enterprise and HCP Vault have namespaces.
  check: (stack) =>
    stack.environment.existing?.vault?.namespace
      ? []
      : [
          ...stack.providers.filter(({ type }) => type === 'vault').flatMap(ofArguments),
          ...[...stack.allResources(), ...stack.allData(), ...stack.allEphemeral()]
            .filter(({ type }) => type.startsWith('vault_'))
            .flatMap(ofElement),
        ],
};

const otherwise = 'If you run Vault Enterprise, waive this rule.';

function ofElement(at: SynthesizedElement): readonly Finding[] {
  const { type, config } = at;
  if (needsEnterprise(at)) {
    return [{ at, fix: `Remove it. ${otherwise}` }];
  }
  if (type === 'vault_policy' && /\bcontrol_group\b/.test(String(config['policy']))) {
    return [{ at, fix: `Remove control_group from the policy. ${otherwise}` }];
  }
  return ofArguments(at);
}

function needsEnterprise({ type, config }: SynthesizedElement): boolean {
  // A data source has no description. Its type begins with the type of its mount, as `vault_transform_encode` does.
  const mountTypes = [type.split('_')[1]!, String(config['type'])];
  return (
    vaultResources.get(type)?.enterprise === true ||
    mountTypes.some((mount) => engineKind(mount).enterprise || authKind(mount).enterprise)
  );
}

function ofArguments(at: SynthesizedElement): readonly Finding[] {
  return leaves(at.config)
    .filter((leaf) => isSet(leaf) && isEnterprise(at.type, leaf.name))
    .map(({ path }) => ({ at, fix: `Remove ${path}. ${otherwise}` }));
}

function isEnterprise(type: string, name: string): boolean {
  return enterpriseArguments.test(name) || (enterpriseRotation.test(name) && !rotatesInEveryEdition.test(type));
}

function isSet({ value }: Leaf): boolean {
  return ![undefined, null, false, 'false', '', 0].includes(value as string);
}
