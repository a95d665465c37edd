// The words in which descriptions tell `strongroom dev` how to apply a resource without reaching anything real.

type Arguments = Readonly<Record<string, unknown>>;

/** What takes the place of real hosts. */
export interface StandIns {
  /** URL on loopback that refuses every request. */
  readonly deadEnd: string;
  /** PEM of a public key whose private key nobody has. */
  readonly publicKey: string;
  /** Database servers on loopback, by the identity of their connection. */
  readonly databases: ReadonlyMap<string, LocalDatabase>;
  /** In a rehearsal, the identities of the objects that are new in the real Vault too. */
  readonly added: ReadonlySet<string>;
}

export interface LocalDatabase {
  readonly kind: 'postgresql' | 'redis';
  readonly port: number;
  readonly database: string;
  /** Vault's account. */
  readonly username: string;
}

/** Terraform variables with the first password of each local database. */
export const localPasswords = { writeOnly: 'write_only_password', stored: 'stored_password' } as const;

interface LocalSurroundings extends StandIns {
  /** Identity of the resource. Empty if it has none. */
  readonly id: string;
  /** Returns an argument as text, with its references resolved. */
  text(argument: string): string;
  /** Whether the throw-away Vault gets the object with this identity. */
  has(id: string): boolean;
  /** Whether a write to this path only stores data, or reaches a stand-in. */
  isLocalPath(path: string): boolean;
}

/** The arguments to apply, or the reason why the resource is left out. */
export type Localized = { readonly config: Arguments } | { readonly reason: string };

export type Localize = (config: Arguments, surroundings: LocalSurroundings) => Localized;

/** For a resource that Vault only stores, whatever its arguments are. */
export const unchanged: Localize = (config) => ({ config });

/** Returns those of the named arguments that are set. */
export function only(config: Arguments, ...names: readonly string[]): Arguments {
  return Object.fromEntries(Object.entries(config).filter(([name]) => names.includes(name)));
}
