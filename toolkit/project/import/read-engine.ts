import type { Data, LiveMount } from '../../../checks/access/live/contents';
import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { engineKinds } from '../../../constructs/vault/internal/kinds/index';
import type { ImportedContents } from '../../../constructs/vault/internal/kinds/kind';
import { engineKind } from '../../../constructs/vault/internal/kinds/lookup';
import type { Status } from '../../io';
import { folderRules } from '../../review/live/least-policy';
import type { Reader } from '../../review/live/reader';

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

function importedFrom({ type, options }: LiveMount): ImportedContents {
  return engineKind(type, options).imported ?? {};
}

/** Reads the contents of an engine. It reads nothing from a type that cannot be imported, such as version 1 of KV. */
export async function readEngine(
  reader: Reader,
  mount: LiveMount,
  withSecrets: boolean,
  onProgress: Status,
): Promise<LiveEngine> {
  const { path } = mount;
  const { config, hasSecrets, items, others = {} } = importedFrom(mount);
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
  const contents = mount ? [importedFrom(mount)] : engineKinds.flatMap(({ imported }) => imported ?? []);
  return contents.flatMap(({ config, hasSecrets, items, others = {} }) => [
    ...Object.keys(others).map((folder) => rule(folder, 'list')),
    ...(config ? [rule(config, 'read')] : []),
    ...(hasSecrets && withSecrets ? [rule('metadata/*', 'read', 'list'), rule('subkeys/*', 'read')] : []),
    ...(items ? folderRules(`${path}/${items}`, '+') : []),
  ]);
}

async function readSecrets(reader: Reader, mount: string, onProgress: Status): Promise<readonly LiveSecret[]> {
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
