// The words in which descriptions name the endpoints of a mount. `+` stands for any one segment.
import type { Operation } from '../../acl/operations';
import type { Capability } from '../../acl/policy-document';

/** Capabilities by path. */
export type PathRules = Readonly<Record<string, readonly Capability[]>>;

export interface Endpoint {
  readonly path: string;
  readonly ops: readonly Operation[];
  /** Whether the privilege needs `sudo`, even though the path does not. @default false */
  readonly sudo?: boolean;
}

export function endpoints(...ops: readonly Operation[]): (...paths: readonly string[]) => readonly Endpoint[] {
  return (...paths) => paths.map((path) => ({ path, ops }));
}

export const read = endpoints('read');
export const update = endpoints('update');
/** For endpoints with an existence check: Vault asks for `create` if the object does not exist yet. */
export const write = endpoints('create', 'update');

/** Returns rules that list folders and read their items, but nothing below: `issuer/+/issue` returns secrets. */
export function readsFolders(...folders: readonly string[]): PathRules {
  return Object.fromEntries(
    folders.flatMap((folder) => [
      [folder, ['list']],
      [`${folder}/+`, ['read']],
    ]),
  );
}

/** Returns rules that create, change and delete the items of folders. */
export function writesFolders(...folders: readonly string[]): PathRules {
  return Object.fromEntries(folders.map((folder) => [`${folder}/+`, ['create', 'update', 'delete']]));
}
