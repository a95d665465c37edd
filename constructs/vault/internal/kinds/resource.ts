import type { Localize } from './local';

/** Arguments of a resource, by their names in Terraform. */
export type Arguments = Readonly<Record<string, unknown>>;

/** Where a resource writes. */
export type Place =
  /** It creates a secrets engine, or an auth method. */
  | 'engine'
  | 'auth method'
  /** Into a mount that exists. The argument of an engine can also be a longer path. */
  | 'in engine'
  | 'in auth method'
  /** A role. Tenants can add one to an auth method of the platform. */
  | 'role'
  /** An object outside all mounts, which its name identifies. */
  | 'name'
  /** Into the group, entity or key that the argument refers to. */
  | 'in object'
  /** A setting of all of Vault. */
  | 'platform';

/** Returns the first of the arguments that is set, else the fallback. Each call adds one name to an identity. */
export type ReadName = (argument: string | readonly string[], fallback?: string) => string;

/**
 * One resource type of the Vault provider.
 *
 * Addresses in deployed states follow from `path`, `name` and `identity`, so their results must never change. It is safe to add them to a
 * type without any: its resources get a `moved` block.
 */
export interface ResourceDescription {
  /** @default - it creates the mount of its kind, or writes into it */
  readonly place?: Place;
  /** Argument that names the mount or the object. @default - `path` if it creates a mount, else `mountArgument` of its kind */
  readonly argument?: string;
  /** Path of its object below the mount. With `name`, the folder of the object. @default - the program does not name its object */
  readonly path?: string;
  /** Argument with the name of its object. */
  readonly name?: string;
  /** What messages call its object. @default 'object' */
  readonly noun?: string;
  /** Returns the identity of its object. @default - follows from the mount, `path` and `name` */
  identity?(read: ReadName): string;
  /** Blocks that stand for resources of other types, by their argument. @default - none */
  readonly inline?: Readonly<Record<string, string>>;

  /** Whether it gives no access, or only access that the access model computes. @default false */
  readonly analysed?: boolean;
  /** Whether it decides what credentials are good for, or whose identities Vault accepts. The review lists its changes. @default false */
  readonly setsPermissions?: boolean;
  /** Whether Vault creates and overwrites its object with the same request, and its identity is the path that reads it. @default false */
  readonly overwrites?: boolean;
  /** Whether only Vault Enterprise has it. @default - as its kind */
  readonly enterprise?: boolean;

  /**
   * Its deletion loses data, and needs an approval. With `prevent_destroy`, a guardrail also requires that setting.
   *
   * @default - `prevent_destroy` for a mount, else none
   */
  readonly protection?: 'approval' | 'prevent_destroy';
  readonly fixed?: readonly FixedArguments[];
  /** Returns the steps that delete the object with this identity. @default - general steps */
  removal?(id: string): readonly string[];
  /** The step that moves clients to a second object. @default - a general step */
  readonly switchOver?: string;
  readonly claims?: ClaimedName;
  /** What remains outside Vault when its stack is destroyed. @default - nothing */
  readonly leavesBehind?: string;

  /** Whether Terraform always stores a secret for it. @default false */
  readonly storesSecret?: boolean;
  /** Terraform stores a secret that Vault generates, unless an argument has one of these values. */
  readonly storesSecretUnless?: Readonly<Record<string, readonly string[]>>;
  /** Arguments for secrets whose names do not show it. */
  readonly secretArguments?: readonly string[];
  /** Write-only arguments whose names do not end in `_wo`. */
  readonly writeOnlyArguments?: readonly string[];
  /** Returns the credentials that `strongroom seed` writes to the configuration of its mount. */
  seeded?(config: Arguments): SeededClient | undefined;
  /** Returns the hosts outside the cluster that it makes Vault call. */
  calls?(config: Arguments): readonly Call[];
  /** How `strongroom dev` applies it. The result must not make Vault call a real host. @default - it is left out */
  readonly local?: Localize;
}

/** A change of an argument. Null stands for one that is not set. */
interface ChangedArgument {
  readonly before: unknown;
  readonly now: unknown;
  /** The recorded arguments of the resource, before and now. */
  readonly facts: readonly [before: Arguments, now: Arguments];
  /** Whether the environment has an object with this identity now. */
  exists(id: string): boolean;
}

/** Arguments that an apply cannot change, or not in every direction. `addresses.json` keeps their values. */
export interface FixedArguments {
  /** Names in Terraform. A nested one has dots: `metadata.name`. They must not hold secrets, or the name of the object. */
  readonly names: readonly string[];
  /** Whether an apply completes this change. @default - it completes none */
  allows?(change: ChangedArgument): boolean;
  /** What an apply would do, as a sentence. */
  readonly why: string;
  /** Sentences in the imperative that make the change in another way. A function gets the identity and the new arguments. */
  readonly steps: readonly string[] | ((id: string, now: Arguments) => readonly string[]);
}

/**
 * A name that Vault gives to one object only, although the identities of the objects differ. Terraform has no order between a deletion and
 * an unrelated creation, so one apply cannot pass the name on.
 */
export interface ClaimedName {
  /** Arguments that `addresses.json` must keep for it. */
  readonly names: readonly string[];
  /** Returns the name, as a message shows it. */
  name(recorded: { readonly id?: string; readonly facts?: Arguments }): string | undefined;
  readonly steps: readonly string[];
}

/** Credentials that Terraform would store in its state. */
interface SeededClient {
  /** Prefix of the fields with the ID and the secret. */
  readonly prefix: string;
  /** Endpoint that replaces the secret by one that only Vault has. @default - there is none */
  readonly rotate?: string;
}

/** A request of Vault by HTTPS. */
export interface Call {
  /** A URL, or only its host. */
  readonly address: unknown;
  /** What fails without it. */
  readonly purpose: string;
}
