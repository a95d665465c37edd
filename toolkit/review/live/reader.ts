import { type Data, denial, type Unreadable } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { manyConnections } from '../../clients/http';
import { encodedPath, type VaultClient } from '../../clients/vault';
import type { Pace } from './pace';

/** Called with a line of progress, such as `identity/entity/id: 200 of 20000`. */
export type OnProgress = (line: string) => void;

/** Reads and lists in one namespace, and sends no other kind of request. It records the paths that it cannot read. */
export class Reader {
  readonly unreadable: Unreadable[] = [];

  constructor(
    private readonly vault: VaultClient,
    private readonly pace: Pace,
    private readonly onProgress: OnProgress = () => {},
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
    const found: (T | undefined)[] = names.map(() => undefined);
    let [next, done] = [0, 0];
    const work = async () => {
      while (next < names.length) {
        const index = next++;
        const data = await this.read(`${folder}/${names[index]}`);
        if (data) found[index] = convert(data, names[index]!);
        this.onProgress(`${this.vault.namespace}${folder}: ${++done} of ${names.length}`);
      }
    };
    await Promise.all(Array.from({ length: manyConnections }, work)).finally(() => {
      // After an error, the other workers stop too.
      next = names.length;
    });
    return found.filter((one) => one !== undefined);
  }
}
