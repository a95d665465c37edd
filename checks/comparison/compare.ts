// The comparison of the program with a running Vault, for `access --live`, the compliance checks and `init`.
import { builtInPolicies } from '../../constructs/compliance/declared';
import { engineKind } from '../../constructs/vault/internal/kinds/lookup';
import type { Settings, VaultObject } from './objects';

export interface Comparison<Declared extends VaultObject> {
  /** Objects that only the program has. */
  readonly missing: readonly Declared[];
  /** Objects that only Vault has, without those that every Vault has. */
  readonly undeclared: readonly VaultObject[];
  /** Objects that both have. {@link changedSettings} compares them. */
  readonly shared: readonly { readonly found: VaultObject; readonly declared: Declared }[];
}

/** Pairs the objects of Vault with those of the program. If the program has an object twice, the last one counts. */
export function compare<Declared extends VaultObject>(
  inVault: readonly VaultObject[],
  inProgram: readonly Declared[],
): Comparison<Declared> {
  const missing = new Set(new Map(inProgram.map((object) => [exactKey(object), object])).values());
  const unpaired = new Set(inVault);
  const shared: { found: VaultObject; declared: Declared }[] = [];
  // Vault stores most names in lower case. Where it keeps the case, a second spelling is another object.
  for (const keyOf of [exactKey, keyWithoutCase]) {
    const candidates = new Map([...missing].map((object) => [keyOf(object), object]));
    for (const found of unpaired) {
      const declared = candidates.get(keyOf(found));
      if (!declared || !missing.delete(declared)) continue;
      unpaired.delete(found);
      shared.push({ found, declared });
    }
  }
  return { missing: [...missing], undeclared: [...unpaired].filter((object) => !isBuiltIn(object)), shared };
}

/** Returns the names of the settings that differ. Unknown settings are skipped. */
export function changedSettings(found: Settings | undefined, declared: Settings | undefined): readonly string[] {
  if (!found || !declared) return [];
  const isUnknown = (name: string): boolean => name in declared && declared[name] === undefined;
  return Object.keys({ ...found, ...declared }).filter(
    (name) => !isUnknown(name) && (found[name] || '') !== (declared[name] || ''),
  );
}

function exactKey({ kind, name }: VaultObject): string {
  return `${kind} ${name}`;
}

function keyWithoutCase(object: VaultObject): string {
  return object.kind === 'mount' ? exactKey(object) : exactKey(object).toLowerCase();
}

function isBuiltIn({ kind, name, settings }: VaultObject): boolean {
  if (kind === 'policy') return builtInPolicies.includes(name);
  return kind === 'mount' && (name === 'auth/token' || engineKind(settings?.['type'] ?? '').builtIn === true);
}
