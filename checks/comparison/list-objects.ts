// Lists the objects of a running Vault, without their settings.
import { authKind } from '../../constructs/vault/internal/kinds/lookup';
import type { VaultObject } from './objects';

/** Returns the names in a folder of Vault's API. */
export type List = (folder: string) => Promise<readonly string[]>;

/** The answer of `sys/auth`. */
type AuthTable = Readonly<Record<string, { readonly type: string }>>;

const folders = { policy: 'sys/policies/acl', entity: 'identity/entity/name', group: 'identity/group/name' };

export function apiPath({ kind, name }: VaultObject): string {
  return kind === 'mount' || kind === 'role' ? name : `${folders[kind]}/${name}`;
}

export async function listNamed(list: List, kind: keyof typeof folders): Promise<readonly VaultObject[]> {
  return (await list(folders[kind])).map((name) => ({ kind, name }));
}

/**
 * Lists auth methods and their roles.
 *
 * @param canList Whether the caller may list the roles of an auth method, such as `kubernetes`. @default - it may list all
 */
export async function listLogins(
  list: List,
  methods: AuthTable,
  canList: (path: string) => boolean = () => true,
): Promise<readonly VaultObject[]> {
  const objects: VaultObject[] = [];
  for (const [key, { type }] of Object.entries(methods)) {
    const path = key.replace(/\/$/, '');
    objects.push({ kind: 'mount', name: `auth/${path}` });
    for (const folder of canList(path) ? authKind(type).roleFolders : []) {
      const at = `auth/${path}/${folder}`;
      for (const name of await list(at)) objects.push({ kind: 'role', name: `${at}/${name}` });
    }
  }
  return objects;
}
