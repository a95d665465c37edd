import type { Data, LiveMount } from '../../../checks/access/live/contents';
import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { folderRules } from '../../review/live/least-policy';
import type { OnProgress, Reader } from '../../review/live/reader';

export interface NamedData {
  readonly name: string;
  readonly data: Data;
}

/** A KV secret with its metadata. */
export interface LiveSecret extends NamedData {
  /** Names of the fields of its latest version. @default - that version is deleted, or cannot be read */
  readonly fields?: readonly string[];
}

/** What a secrets engine holds, without values and credentials. */
export interface LiveEngine extends LiveMount {
  /** Of KV version 2. */
  readonly config?: Data | undefined;
  readonly secrets?: readonly LiveSecret[];
  /** Roles, or transit keys. */
  readonly items?: readonly NamedData[];
  /** Paths of objects that cannot be imported, each with the reason. */
  readonly others?: readonly (readonly [path: string, reason: string])[];
}

/** What the import reads from one type of engine. Paths are relative to the mount. */
interface EngineKind {
  /** Path of the configuration. @default - none is read */
  readonly config?: string;
  /** Whether it has KV secrets. @default false */
  readonly hasSecrets?: boolean;
  /** Folder with its roles or keys. @default - none */
  readonly items?: string;
  /** Folders that are only listed, each with the reason why its objects cannot be imported. @default - none */
  readonly others?: Readonly<Record<string, string>>;
}

const kinds: ReadonlyMap<string, EngineKind> = new Map(
  Object.entries({
    'kv-v2': { config: 'config', hasSecrets: true },
    transit: { items: 'keys' },
    database: {
      items: 'roles',
      others: {
        config: 'Only Vault has the password of a connection.',
        'static-roles': 'The import of a static role is not supported.',
      },
    },
    pki: { items: 'roles', others: { issuers: 'Terraform cannot import an authority with its key.' } },
  }),
);

function kindOf({ type, options }: LiveMount): EngineKind {
  return kinds.get(type === 'kv' && options['version'] === '2' ? 'kv-v2' : type) ?? {};
}

/** Reads the contents of an engine. It reads nothing from a type that cannot be imported, such as version 1 of KV. */
export async function readEngine(
  reader: Reader,
  mount: LiveMount,
  withSecrets: boolean,
  onProgress: OnProgress,
): Promise<LiveEngine> {
  const { path } = mount;
  const { config, hasSecrets, items, others = {} } = kindOf(mount);
  const listed = Object.entries(others).map(async ([folder, reason]) =>
    (await reader.list(`${path}/${folder}`)).map((name) => [`${path}/${folder}/${name}`, reason] as const),
  );
  return {
    ...mount,
    others: (await Promise.all(listed)).flat(),
    config: config ? await reader.read(`${path}/${config}`) : undefined,
    secrets: hasSecrets && withSecrets ? await readSecrets(reader, path, onProgress) : [],
    items: items ? await reader.each(`${path}/${items}`, (data, name) => ({ name, data })) : [],
  };
}

/** Returns the rules that `readEngine` needs. If the mount at `path` is not known, it returns the rules for every type. */
export function engineRules(path: string, mount: LiveMount | undefined, withSecrets: boolean): readonly PolicyRule[] {
  const rule = (below: string, ...capabilities: PolicyRule['capabilities']) => ({
    path: `${path}/${below}`,
    capabilities,
  });
  return (mount ? [kindOf(mount)] : [...kinds.values()]).flatMap(({ config, hasSecrets, items, others = {} }) => [
    ...Object.keys(others).map((folder) => rule(folder, 'list')),
    ...(config ? [rule(config, 'read')] : []),
    ...(hasSecrets && withSecrets ? [rule('metadata/*', 'read', 'list'), rule('subkeys/*', 'read')] : []),
    ...(items ? folderRules(`${path}/${items}`, '+') : []),
  ]);
}

async function readSecrets(reader: Reader, mount: string, onProgress: OnProgress): Promise<readonly LiveSecret[]> {
  let done = 0;
  const secret = async (name: string): Promise<readonly LiveSecret[]> => {
    const data = await reader.read(`${mount}/metadata/${name}`);
    const subkeys = data && (await reader.read(`${mount}/subkeys/${name}`, '?depth=1'))?.['subkeys'];
    onProgress(`${mount}: ${++done} secrets`);
    return data ? [{ name, data, ...(Boolean(subkeys) && { fields: Object.keys(subkeys as object).sort() }) }] : [];
  };
  const below = async (folder: string): Promise<readonly LiveSecret[]> => {
    const found = (await reader.list(`${mount}/metadata/${folder}`.slice(0, -1))).map((key) => {
      if (!/^\.{0,2}\/?$/.test(key)) return key.endsWith('/') ? below(folder + key) : secret(folder + key);
      // A request for it would arrive at another path.
      reader.unreadable.push({ path: `${mount}/metadata/${folder}${key}`, reason: 'no URL leads to this name' });
      return [];
    });
    return (await Promise.all(found)).flat();
  };
  return below('');
}
