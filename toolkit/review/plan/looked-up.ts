import { type Block, blocks } from '../../../synth/terraform-json';

/** Objects that later stacks find by name, without remote state. A new one of the same name has another ID, and none of their contents. */
const types =
  /^(vault_(mount|identity_group|(\w+_)?auth_backend|\w+_secret_backend)|kubernetes_namespace(_v1)?|aws_eks_cluster)$/;

/**
 * Identifies an object of an earlier stack, if a later stack can depend on it by name.
 *
 * @param json Text of the later stack.
 * @param attributes From a state or a plan.
 */
export function lookedUp(json: string, type: string, attributes: Block | null | undefined): string | undefined {
  if (!attributes || !types.test(type)) return undefined;
  const [metadata] = type.startsWith('kubernetes_') ? blocks(attributes['metadata']) : [];
  const name = metadata?.['name'] ?? attributes['path'] ?? attributes['name'];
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
