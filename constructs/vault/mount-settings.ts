import type { TerraformResourceLifecycle } from 'cdktf';
import { z } from 'zod';
import { notEmpty } from '../formats';
import type { PropSchemas } from '../props';

/** Props that secrets engines and auth methods have in common. */
export interface MountProps {
  /** Text that Vault shows beside the mount. @default - none */
  readonly description?: string;
  /**
   * Whether Terraform keeps settings that were made outside the program, such as `local` and the headers of `vault secrets tune`. It always keeps
   * lease times, and the keys that audit logs do not hash.
   *
   * @default false
   */
  readonly keepTuning?: boolean;
}

export const mountSchemas = {
  description: notEmpty.exactOptional(),
  keepTuning: z.boolean().exactOptional(),
} satisfies PropSchemas<MountProps>;

/** Arguments that the provider resets when they are not set. A change of `local` or `external_entropy_access` replaces the mount. */
const tuning = {
  engine: [
    ...['allowed_managed_keys', 'allowed_response_headers', 'delegated_auth_accessors', 'external_entropy_access'],
    ...['identity_token_key', 'listing_visibility', 'local', 'passthrough_request_headers', 'plugin_version'],
  ],
  'auth method': ['identity_token_key', 'local'],
};

/** Returns the arguments of a `Mount` or an `AuthBackend` that follow from the props. */
export function mountArguments(
  kind: keyof typeof tuning,
  { description, keepTuning }: MountProps,
): { readonly description?: string; readonly lifecycle: TerraformResourceLifecycle } {
  return {
    ...(description !== undefined && { description }),
    lifecycle: { preventDestroy: true, ...(keepTuning && { ignoreChanges: tuning[kind] }) },
  };
}
