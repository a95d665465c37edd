import type { MergedRule } from '../acl';
import type { PolicyRule } from '../rule';

/**
 * Rules of the policy `default` as Vault 1.21.1 creates it. An environment can define its own instead.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/policies#default-policy
 */
export const defaultRules: readonly PolicyRule[] = [
  { path: 'auth/token/lookup-self', capabilities: ['read'] },
  { path: 'auth/token/renew-self', capabilities: ['update'] },
  { path: 'auth/token/revoke-self', capabilities: ['update'] },
  { path: 'cubbyhole/*', capabilities: ['read', 'list', 'update', 'delete', 'create'] },
  { path: 'identity/entity/id/{{identity.entity.id}}', capabilities: ['read'] },
  { path: 'identity/entity/name/{{identity.entity.name}}', capabilities: ['read'] },
  { path: 'identity/oidc/provider/+/authorize', capabilities: ['read', 'update'] },
  { path: 'sys/capabilities-self', capabilities: ['update'] },
  { path: 'sys/control-group/request', capabilities: ['update'] },
  { path: 'sys/internal/ui/resultant-acl', capabilities: ['read'] },
  { path: 'sys/leases/lookup', capabilities: ['update'] },
  { path: 'sys/leases/renew', capabilities: ['update'] },
  { path: 'sys/renew', capabilities: ['update'] },
  { path: 'sys/tools/hash', capabilities: ['update'] },
  { path: 'sys/tools/hash/*', capabilities: ['update'] },
  { path: 'sys/wrapping/lookup', capabilities: ['update'] },
  { path: 'sys/wrapping/unwrap', capabilities: ['update'] },
  { path: 'sys/wrapping/wrap', capabilities: ['update'] },
];

/** Whether a name means the policy `default`. It can have a namespace, or be the path of a file. */
export function isDefaultPolicy(name: string): boolean {
  return /(^|\/)default(\.hcl|\.json)?$/i.test(name);
}

/** Whether only `default` has the rule, and Vault itself puts its path there. */
export function isBuiltInRule({ pattern, sources }: MergedRule): boolean {
  return (
    sources.every(({ policy }) => isDefaultPolicy(policy)) && defaultRules.some(({ path }) => path === pattern.path)
  );
}
