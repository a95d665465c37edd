import type {
  Data,
  LiveAlias,
  LiveAuth,
  LiveEntity,
  LiveGroup,
  LiveMount,
  VaultContents,
} from '../../../checks/access/live/contents';
import { authKind, isDescribedAuthType } from '../../../constructs/vault/internal/kinds/lookup';
import type { Status } from '../../io';
import type { LiveVault } from './connection';
import { Reader } from './reader';

/**
 * Reads the configuration of the client's namespace and its descendants. It reads no value of a secret, and writes nothing.
 *
 * @throws UserError if Vault does not answer, is sealed, or refuses the token itself. A denied path is listed in `unreadable` instead.
 */
export async function readVault(live: LiveVault, onProgress?: Status): Promise<VaultContents> {
  const reader = new Reader(live.vault, live.pace, onProgress);
  const mounts = await readMounts(reader, 'sys/mounts');
  const auths: LiveAuth[] = [];
  for (const mount of await readMounts(reader, 'sys/auth')) auths.push(await readAuth(reader, mount));
  const policies = await reader.each('sys/policies/acl', (data, name) => ({ name, text: text(data['policy']) }));
  const groups = await reader.each('identity/group/id', groupOf);
  const entities = await reader.each('identity/entity/id', entityOf);
  const children: VaultContents[] = [];
  for (const child of await childrenOf(live, reader)) children.push(await readVault(child, onProgress));
  return {
    namespace: live.vault.namespace,
    policies: policies.filter(({ name }) => name !== 'root'),
    mounts,
    auths,
    entities: sortedBy(entities, 'name'),
    groups: sortedBy(groups, 'name'),
    unreadable: sortedBy(reader.unreadable, 'path').filter(({ path }) => path !== 'sys/policies/acl/root'),
    children,
  };
}

/** Returns a connection to each direct child of the client's namespace. */
export async function childrenOf(live: LiveVault, reader: Reader): Promise<readonly LiveVault[]> {
  const names = live.hasNamespaces ? await reader.list('sys/namespaces') : [];
  return names.map((name) => ({ ...live, vault: live.vault.inNamespace(live.vault.namespace + name) }));
}

export async function readMounts(reader: Reader, table: 'sys/mounts' | 'sys/auth'): Promise<readonly LiveMount[]> {
  const mounts = Object.entries(((await reader.read(table)) ?? {}) as Readonly<Record<string, Data>>);
  return sortedBy(
    mounts.map(([path, data]) => ({
      path: path.replace(/\/$/, ''),
      // The built-in mounts of a namespace have types such as `ns_token`.
      type: text(data['type']).replace(/^ns_/, ''),
      accessor: text(data['accessor']),
      description: text(data['description']),
      options: map(data['options']),
      tuning: map(data['config']),
      local: data['local'] === true,
      sealWrap: data['seal_wrap'] === true,
    })),
    'path',
  );
}

async function readAuth(reader: Reader, mount: LiveMount): Promise<LiveAuth> {
  const [method, at] = [authKind(mount.type), `auth/${mount.path}`];
  if (!isDescribedAuthType(mount.type)) {
    reader.unreadable.push({ path: `${at}/`, reason: `the plugin '${mount.type}' is not a built-in auth method` });
    return { ...mount, roles: [] };
  }
  const config = method.reportedSetting && (await reader.read(`${at}/${method.reportedSetting}`));
  const inFolders = method.roleFolders.map((folder) =>
    reader.each(`${at}/${folder}`, (data, name) => ({ folder, name, data })),
  );
  return { ...mount, ...(config && { config }), roles: (await Promise.all(inFolders)).flat() };
}

function entityOf(data: Data): LiveEntity {
  return { ...memberOf(data), disabled: data['disabled'] === true, aliases: list<Data>(data['aliases']).map(aliasOf) };
}

function groupOf(data: Data): LiveGroup {
  const alias = map(data['alias']);
  return {
    ...memberOf(data),
    external: data['type'] === 'external',
    ...(alias['id'] && { alias: aliasOf(alias) }),
    entityIds: list(data['member_entity_ids']),
    groupIds: list(data['member_group_ids']),
  };
}

function memberOf({ id, name, policies, metadata }: Data) {
  return { id: text(id), name: text(name), policies: list(policies), metadata: map(metadata) };
}

function aliasOf({ id, name, mount_accessor: accessor, metadata, custom_metadata: custom }: Data): LiveAlias {
  return {
    id: text(id),
    name: text(name),
    accessor: text(accessor),
    metadata: map(metadata),
    customMetadata: map(custom),
  };
}

// Vault returns null for empty lists and maps.
const text = (value: unknown): string => String(value ?? '');
const list = <T = string>(value: unknown): readonly T[] => (value ?? []) as readonly T[];
const map = (value: unknown): Readonly<Record<string, string>> => (value ?? {}) as Record<string, string>;

function sortedBy<Key extends string, T extends Readonly<Record<Key, string>>>(all: readonly T[], key: Key): T[] {
  return [...all].sort((a, b) => (a[key] < b[key] ? -1 : 1));
}
