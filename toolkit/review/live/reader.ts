import pLimit from 'p-limit';
import { type Data, denial, type Unreadable } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { manyConnections } from '../../clients/http';
import { encodedPath, type VaultClient } from '../../clients/vault';
import type { Status } from '../../io';
import type { Pace } from './pace';

/** Returns a status for lines such as `identity/entity/id: 200 of 20000`. It also shows when requests wait for a rate limit. */
export function readingStatus(pace: Pace, status: Status): Status {
  let latest = '';
  const show = (line = latest): void => {
    latest = line;
    status(`Reading Vault. ${line}${pace.isThrottled ? ' (waiting for its rate limit)' : ''}`);
  };
  pace.onThrottled = show;
  show();
  return show;
}

/** Reads and lists in one namespace, and sends no other kind of request. It records the paths that it cannot read. */
export class Reader {
  readonly unreadable: Unreadable[] = [];

  constructor(
    private readonly vault: VaultClient,
    private readonly pace: Pace,
    private readonly onProgress: Status = () => {},
  ) {}

  /**
   * Returns undefined if the object does not exist, or cannot be read.
   *
   * @throws UserError if Vault does not answer, is sealed, or refuses the token itself.
   */
  async read(path: string, query = ''): Promise<Data | undefined> {
    const { vault } = this;
    const url = encodedPath(path) + query;
    const { status, body } = await this.pace
      .send(() => vault.call('GET', url, { seconds: 120, bulk: true }))
      .catch((error) => {
        throw error.code ? new UserError(`Vault at ${vault.address} does not answer: ${error.message}`) : error;
      });
    const errors = [body?.errors ?? []].flat().join(' ').replace(/\s+/g, ' ').trim();
    if (status === 200 && body?.data) return body.data;
    // A 404 without an error message means a missing object. With a message, it means an unsupported path, which is recorded.
    if (status === 204 || (status === 404 && !errors)) return undefined;
    if (status === 403 && errors.includes('invalid token')) {
      throw new UserError(`Vault at ${vault.address} refuses the token: it is invalid or expired. Log in again.`);
    }
    if (status === 503) throw new UserError(`Vault at ${vault.address} is not available: ${errors || status}`);
    this.unreadable.push({ path, reason: status === 403 ? denial : `status ${status} ${errors}`.trim() });
    return undefined;
  }

  /** Returns the names in a folder, sorted. */
  async list(folder: string): Promise<readonly string[]> {
    // Some proxies refuse the method LIST.
    const data = await this.read(`${folder}/`, '?list=true');
    return [...((data?.['keys'] as readonly string[] | undefined) ?? [])].sort();
  }

  /** Reads every object in a folder. */
  async each<T>(folder: string, convert: (data: Data, name: string) => T): Promise<readonly T[]> {
    const names = await this.list(folder);
    const limit = pLimit(manyConnections);
    let done = 0;
    const readObject = async (name: string): Promise<T | undefined> => {
      const data = await this.read(`${folder}/${name}`);
      this.onProgress(`${this.vault.namespace}${folder}: ${++done} of ${names.length}`);
      return data && convert(data, name);
    };
    // After an error, the requests that wait are not sent.
    const found = await Promise.all(names.map((name) => limit(readObject, name))).finally(limit.clearQueue);
    return found.filter((object) => object !== undefined);
  }
}
