// What the roles of most secrets engines and auth methods have in common.

import type { AuthKind } from './kind';
import type { ResourceDescription } from './resource';

export const engineRole: ResourceDescription = {
  path: 'roles',
  name: 'name',
  noun: 'role',
  setsPermissions: true,
  overwrites: true,
};

export const staticRole: ResourceDescription = { ...engineRole, path: 'static-roles', noun: 'static role' };

export const loginRole: ResourceDescription = {
  place: 'role',
  path: 'role',
  name: 'role_name',
  noun: 'role',
  overwrites: true,
  fixed: [
    {
      names: ['token_policies'],
      allows: ({ before, now, exists }) => {
        const [was, is] = [[before ?? []].flat(), [now ?? []].flat()];
        const isAnyDeleted = was.some((name) => !is.includes(name) && !exists(`sys/policies/acl/${name}`));
        return !isAnyDeleted || is.every((name) => was.includes(name));
      },
      why: 'Tokens keep the policies of their login. Those that exist would lose their access when the old policy is deleted.',
      steps: [
        'Keep the old policy: add a Principal with the old name and the same grants, and without a login.',
        'Apply. Remove that Principal when the old tokens have expired, or their clients have restarted.',
      ],
    },
  ],
};

/** Returns a key that is unique among the roles of an auth method: a plain name in its first folder, else the path. Vault ignores the case. */
export function roleKey({ roleFolders }: AuthKind, folder: string, name: string): string {
  return (folder === roleFolders[0] && !name.includes('/') ? name : `${folder}/${name}`).toLowerCase();
}

export const attachPolicies = 'attach policies to a role, then log in with it';
export const replaceIdentityProvider = 'replace the identity provider, then log in as anyone';
