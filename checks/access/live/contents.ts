/** An object as Vault's API returns it in `data`. */
export type Data = Readonly<Record<string, unknown>>;

/** The configuration of one namespace of a running Vault. It has no value of a secret. All lists are sorted. */
export interface VaultContents {
  /** Full path with a slash at its end, such as `admin/team/`. Empty for the root namespace. */
  readonly namespace: string;
  /** ACL policies, including `default` but not `root`. */
  readonly policies: readonly LivePolicy[];
  /** Secrets engines, including the built-in `sys`, `identity` and `cubbyhole`. */
  readonly mounts: readonly LiveMount[];
  /** Auth methods, including `token`. Its roles are the token roles. */
  readonly auths: readonly LiveAuth[];
  readonly entities: readonly LiveEntity[];
  readonly groups: readonly LiveGroup[];
  /** Paths that could not be read. The other fields lack their objects. */
  readonly unreadable: readonly Unreadable[];
  /** Namespaces directly below this one. */
  readonly children: readonly VaultContents[];
}

export interface LivePolicy {
  readonly name: string;
  /** HCL or JSON, as it was written. */
  readonly text: string;
}

export interface LiveMount {
  /** Mount path, without slashes at its ends. The path of an auth method does not start with `auth/`. */
  readonly path: string;
  /** Type of the plugin. Both versions of KV have the type `kv`, and `options.version` tells them apart. */
  readonly type: string;
  readonly accessor: string;
  readonly description: string;
  readonly options: Readonly<Record<string, string>>;
  /** Settings such as `default_lease_ttl` and `max_lease_ttl`. */
  readonly tuning: Data;
  readonly local: boolean;
  readonly sealWrap: boolean;
}

export interface LiveAuth extends LiveMount {
  /** Configuration of the method, if its kind has a `reportedSetting`. Vault omits passwords. @default - none */
  readonly config?: Data;
  readonly roles: readonly LiveRole[];
}

/** An object of an auth method that assigns policies: a role, user, group, team or certificate. */
export interface LiveRole {
  /** Folder below the mount: `role`, `roles`, `users`, `groups`, `certs`, `map/teams` or `map/users`. */
  readonly folder: string;
  readonly name: string;
  readonly data: Data;
}

export interface LiveAlias {
  readonly id: string;
  /** At an AppRole mount this is the role ID, which must not be printed. */
  readonly name: string;
  /** Accessor of the auth method. */
  readonly accessor: string;
  /** Metadata that the auth method stored at the last login. */
  readonly metadata: Readonly<Record<string, string>>;
  readonly customMetadata: Readonly<Record<string, string>>;
}

interface Member {
  readonly id: string;
  readonly name: string;
  /** Names of the attached policies, as stored. Vault ignores their case. */
  readonly policies: readonly string[];
  readonly metadata: Readonly<Record<string, string>>;
}

export interface LiveEntity extends Member {
  readonly disabled: boolean;
  readonly aliases: readonly LiveAlias[];
}

export interface LiveGroup extends Member {
  /** Whether the identity provider defines the members. Vault updates the membership at each login. */
  readonly external: boolean;
  /** Name of an external group at its auth method. @default - none */
  readonly alias?: LiveAlias;
  /** IDs of the direct members. */
  readonly entityIds: readonly string[];
  readonly groupIds: readonly string[];
}

/** The reason of an {@link Unreadable} path that the token's policies do not allow. */
export const denial = 'permission denied';

export interface Unreadable {
  /** API path, without the namespace. The path of a list request ends in a slash. */
  readonly path: string;
  /** For example `permission denied`. */
  readonly reason: string;
}

/** Returns a namespace and all its descendants. */
export function namespacesIn(contents: VaultContents): readonly VaultContents[] {
  return [contents, ...contents.children.flatMap(namespacesIn)];
}
