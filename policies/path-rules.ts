import type { Construct } from 'constructs';
import type { PathRules } from '../constructs/vault/internal/kinds/paths';
import { Principal } from '../constructs/vault/principal';

/** Creates a principal with the rules of all `tables`. */
export function principalWith(scope: Construct, name: string, ...tables: readonly PathRules[]): Principal {
  const principal = new Principal(scope, name);
  for (const [path, capabilities] of tables.flatMap(Object.entries)) principal.allow(scope, path, ...capabilities);
  return principal;
}
