import { createsMount } from '../../../constructs/vault/internal/kinds/lookup';
import { type Block, blocks } from '../../../synth/terraform-json';

/** Objects besides mounts that later stacks find by name, without remote state. A new one of the same name has another ID, and none of their contents. */
const types = /^(vault_identity_group|kubernetes_namespace(_v1)?|aws_eks_cluster)$/;

/**
 * Identifies an object of an earlier stack, if a later stack can depend on it by name.
 *
 * @param json Text of the later stack.
 * @param attributes From a state or a plan.
 */
export function lookedUp(json: string, type: string, attributes: Block | null | undefined): string | undefined {
  if (!attributes || !(createsMount(type) || types.test(type))) return undefined;
  const [metadata] = type.startsWith('kubernetes_') ? blocks(attributes['metadata']) : [];
  const name = metadata?.['name'] ?? attributes['path'] ?? attributes['backend'] ?? attributes['name'];
  // Alone, or as a part of a path. Inside Helm values, the closing quote is escaped.
  if (![`"${name}"`, `"${name}\\"`, `"${name}/`, `/${name}/`].some((text) => json.includes(text))) return undefined;
  return JSON.stringify([
    type,
    name,
    attributes['id'],
    attributes['accessor'],
    attributes['endpoint'],
    metadata?.['uid'],
  ]);
}
