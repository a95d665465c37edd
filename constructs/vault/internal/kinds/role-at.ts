import { authKind } from './lookup';

interface RolePlace {
  /** Path of the auth method, without `auth/`. */
  readonly mount: string;
  readonly folder: string;
  readonly name: string;
}

/**
 * Returns the role that an API path names, such as the path of a generic endpoint.
 *
 * @param types Types of the auth methods, by their paths without `auth/`.
 */
export function roleAt(path: string, types: ReadonlyMap<string, string>): RolePlace | undefined {
  const trimmed = path.replace(/^\/+|\/+$/g, '');
  for (const [mount, type] of types) {
    if (!trimmed.startsWith(`auth/${mount}/`)) continue;
    const { roleFolders, hasNestedNames } = authKind(type);
    const inside = trimmed.slice(`auth/${mount}/`.length);
    const folder = roleFolders.find((candidate) => inside.startsWith(`${candidate}/`));
    const name = folder && inside.slice(folder.length + 1);
    if (name && (hasNestedNames || !name.includes('/'))) return { mount, folder, name };
  }
  return undefined;
}
