import { TerraformResource, Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import { operatorCacheMount } from '../constructs/delivery/vault-secrets-operator';
import { ExistingAuth } from '../constructs/vault/auth/existing-auth';
import type { MountFolders } from '../policies/mounts';
import { readsConfiguration, readsFieldNames, readsMetadata } from '../policies/reads-configuration';

/** A secrets engine or an auth method, from a construct of Strongroom or from a resource of the provider. */
interface Mount {
  readonly resource: IConstruct;
  readonly isAuthMethod: boolean;
  /** Without `auth/`, and without slashes at its ends. */
  readonly path: string;
  /** Whether secrets lie directly below its path, as in version 1 of the KV engine. */
  readonly isFlat: boolean;
}

const MOUNT_TYPE = /^vault_(mount|database_secrets_mount|\w+_secret_backend|(\w+_)?auth_backend)$/;

/** What the provider's classes for mounts have in common. A few call the path `backend`. */
interface MountInputs {
  readonly pathInput?: string;
  readonly backendInput?: string;
  readonly typeInput?: string;
  readonly optionsInput?: Readonly<Record<string, string>>;
  readonly rawOverrides: { readonly path?: unknown };
}

/** Returns the mounts among constructs, with the existing auth methods that they use. */
export function mountsIn(constructs: readonly IConstruct[]): readonly Mount[] {
  return constructs.flatMap((resource): Mount | readonly Mount[] => {
    if (resource instanceof ExistingAuth) return { resource, isAuthMethod: true, path: resource.path, isFlat: false };
    if (!(resource instanceof TerraformResource) || !MOUNT_TYPE.test(resource.terraformResourceType)) return [];
    const { rawOverrides, pathInput, backendInput, typeInput, optionsInput } = resource as unknown as MountInputs;
    const byDefault = typeInput ?? resource.terraformResourceType.split('_')[1];
    const path = rawOverrides.path ?? pathInput ?? backendInput ?? byDefault;
    if (typeof path !== 'string') return [];
    return {
      resource,
      isAuthMethod: resource.terraformResourceType.endsWith('_auth_backend'),
      path: path.replace(/^\/+|\/+$/g, ''),
      isFlat: /^(kv|kv-v1|generic)$/.test(typeInput ?? '') && optionsInput?.['version'] !== '2',
    };
  });
}

/** Engines and auth methods keep their folders apart: the engine `shop` can exist beside the auth method `shop/approle`. */
export function foldersOf(mounts: readonly Pick<Mount, 'isAuthMethod' | 'path'>[]): MountFolders {
  const folders = (ofAuthMethods: boolean) => {
    const all = mounts
      .filter(({ isAuthMethod }) => isAuthMethod === ofAuthMethods)
      .map(({ path }) => path.split('/').slice(0, -1).join('/'))
      .filter((folder) => folder !== '' && !Token.isUnresolved(folder));
    return [...new Set(all)].sort();
  };
  return { engines: folders(false), authMethods: folders(true) };
}

/** Returns what the policies of CI and people cover in an existing Vault: its Kubernetes auth method too, but no engines of its owner. */
export function foldersInExistingVault(mounts: readonly Mount[], kubernetesAuth: string): MountFolders {
  const own = mounts.filter(({ isAuthMethod, isFlat, path }) => !isAuthMethod && !isFlat && !Token.isUnresolved(path));
  return {
    ...foldersOf([...mounts, { isAuthMethod: true, path: kubernetesAuth }]),
    // The stack that has the policies also creates the operator's key, so they must cover it beforehand.
    onlyEngines: [operatorCacheMount, ...own.map(({ path }) => path)],
  };
}

/**
 * Finds mounts whose secrets CI and people could read, because a rule takes a segment of the mount's path for an endpoint:
 * `+/metadata/*` matches everything in `shop/metadata`.
 *
 * @returns A sentence for each.
 */
export function exposedMounts(mounts: readonly Mount[], folders: MountFolders): readonly string[] {
  const rules = Object.keys({ ...readsConfiguration(folders), ...readsMetadata(folders), ...readsFieldNames(folders) });
  return mounts.flatMap(({ resource, isAuthMethod, path, isFlat }) => {
    const secret = `${isAuthMethod ? 'auth/' : ''}${path}/${isFlat ? '' : 'data/'}any-secret`;
    const rule = rules.find((one) => matches(one, secret));
    if (rule === undefined) return [];
    return (
      `${resource.node.path}: path: '${path}' would let CI and people read the secrets of this mount, because their policies ` +
      `allow '${rule}'. Use a path without the segment '${rule.split('/').at(-2)}'.`
    );
  });
}

/** For rules whose wildcards are whole segments. */
function matches(rule: string, path: string): boolean {
  const [wanted, segments] = [rule.split('/'), path.split('/')];
  const hasLength = wanted.at(-1) === '*' ? segments.length >= wanted.length : segments.length === wanted.length;
  return hasLength && wanted.every((one, index) => ['+', '*', segments[index]].includes(one));
}
