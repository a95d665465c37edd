import type { Endpoint, PathRules } from './paths';
import type { Arguments, ResourceDescription } from './resource';

/** Fields that secrets engines and auth methods share. All paths are relative to the mount. */
interface MountKind {
  /** Name of the type in `vault secrets enable` or `vault auth enable`. */
  readonly type: string;
  /** Other names of the type. @default - none */
  readonly otherTypes?: readonly string[];
  /** Whether only Vault Enterprise has it. @default false */
  readonly enterprise?: boolean;
  /** Resources that create the mount, besides `vault_mount` and `vault_auth_backend`. @default - none */
  readonly mountedBy?: Readonly<Record<string, ResourceDescription>>;
  /** Resources that write into the mount. @default - none */
  readonly resources?: Readonly<Record<string, ResourceDescription>>;
  /** Argument with which `resources` name the mount. @default 'backend' */
  readonly mountArgument?: string;
  /** The mount that the provider uses if a resource names none. @default - resources must name it */
  readonly defaultPath?: string;
  /** Whether `strongroom dev` creates such a mount. Each resource in it needs a `local` of its own. @default false */
  readonly isLocal?: boolean;
  /**
   * Requests that lead to more access, by the privilege that they give. A privilege completes "can …".
   *
   * @default - writing its configuration or its roles
   */
  readonly escalations?: Readonly<Record<string, readonly Endpoint[]>>;
}

/** All that Strongroom needs to know about one type of secrets engine. */
export interface EngineKind extends MountKind {
  /** Whether every Vault has this mount. @default false */
  readonly builtIn?: boolean;
  /** @default - it is not a KV engine */
  readonly kvVersion?: 1 | 2;
  /** @default - rules for the usual paths of a configuration, roles and keys */
  readonly rules?: EngineRules;
  /** Whether the provider fails to plan once the mount is gone, so that Terraform has to delete it. @default false */
  readonly planNeedsMount?: boolean;
  /** @default - `strongroom import` reads nothing from it */
  readonly imported?: ImportedContents;
  /**
   * Whether `strongroom dev` applies a generic endpoint at this path.
   *
   * @param has Whether the throw-away Vault gets an object of this mount.
   * @default - at no path
   */
  isLocalPath?(path: string, has: (path: string) => boolean): boolean;
}

/** Rules for the policies of CI and the personas. No rule may match a secret. */
export interface EngineRules {
  /** Read the configuration that Terraform refreshes. */
  readonly read?: PathRules;
  /** Create and change what Terraform manages, and delete what holds no data. */
  readonly write?: PathRules;
  /** Rules that only break-glass gets, for example to delete objects that hold data. */
  readonly repair?: PathRules;
  /** Read the names, ages and labels of secrets. */
  readonly metadata?: PathRules;
  /** Read the names of the fields of secrets. */
  readonly fieldNames?: PathRules;
}

/** The parts of an engine that `strongroom import` reads. */
export interface ImportedContents {
  /** Path of the configuration. @default - none is read */
  readonly config?: string;
  /** Whether it has KV secrets. @default false */
  readonly hasSecrets?: boolean;
  /** Folder with its roles or keys. @default - none */
  readonly items?: string;
  /** Folders that are only listed, each with the reason why its objects cannot be imported. @default - none */
  readonly others?: Readonly<Record<string, string>>;
}

/** All that Strongroom needs to know about one type of auth method. */
export interface AuthKind extends MountKind {
  /** Name on the access page. @default - its type */
  readonly label?: string;
  /** Who usually logs in here. @default 'Workloads' */
  readonly usedBy?: 'People' | 'Workloads' | 'IAM roles' | 'Pipelines';
  /** Folders with its roles, or with the users, groups or certificates that take their place. */
  readonly roleFolders: readonly string[];
  /** Whether names in these folders can have slashes. @default false */
  readonly hasNestedNames?: boolean;
  /** Field in which Vault returns the policies of a role. @default 'token_policies' */
  readonly policiesField?: string;
  /** Paths of its settings, which CI reads and writes. @default ['config'] */
  readonly settings?: readonly string[];
  /** The setting that the live report reads. It must return no credentials. @default - none */
  readonly reportedSetting?: string;
  /** Paths that Terraform reads besides roles and settings. @default - nothing */
  readonly alsoRead?: PathRules;
  /**
   * What the entity alias of a login stands for. A member of a directory gets the policies of the settings, of the user and of the user's
   * groups.
   *
   * @default - unknown
   */
  readonly alias?: 'user' | 'directory member' | 'role' | 'service account' | 'claim' | 'choice of the caller';
  /** Name of a user or group whose policies every login gets. @default - none */
  readonly everyone?: string;
  /** Whether every login reports its groups, without a setting of its role. @default false */
  readonly reportsGroups?: boolean;
  /** Returns the type of login that a role offers, if that depends on its arguments. @default - `type` */
  loginType?(role: Arguments): string;
}
