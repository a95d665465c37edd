import type { PathRules } from './path-rules';

/** Folders that contain mounts: `shop` for `shop/kv`, and `a/b` for `a/b/c`. A mount with one segment needs none. */
export interface MountFolders {
  readonly engines: readonly string[];
  /** Without `auth/`. */
  readonly authMethods: readonly string[];
  /**
   * Paths of the only engines that rules may cover, in a Vault with engines of others. There, `+/config/+` could match secrets of KV version 1.
   *
   * @default - all engines without a folder, and all in the folders of `engines`
   */
  readonly onlyEngines?: readonly string[];
}

/**
 * Returns rules for endpoints of every secrets engine, also of future ones. The `+` for a mount must be followed by a fixed word of the
 * engine. With a second `+`, as in `+/+/config`, the rule would match the secret `config` of every KV engine.
 */
export function inEngines({ engines, onlyEngines }: MountFolders, endpoints: PathRules): PathRules {
  return below(onlyEngines ?? ['+', ...engines.map((folder) => `${folder}/+`)], endpoints);
}

/** Returns rules for endpoints of every auth method. */
export function inAuthMethods({ authMethods }: MountFolders, endpoints: PathRules): PathRules {
  return below(['auth/+', ...authMethods.map((folder) => `auth/${folder}/+`)], endpoints);
}

function below(mounts: readonly string[], endpoints: PathRules): PathRules {
  return Object.fromEntries(
    mounts.flatMap((mount) => Object.entries(endpoints).map(([path, rule]) => [`${mount}/${path}`, rule])),
  );
}
