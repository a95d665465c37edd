import { once } from 'node:events';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import type { KubernetesAddress } from '../../region/eks';

/** The parts of an object that tests read. */
export interface KubernetesObject {
  readonly status?: { readonly token?: string };
}

/** A client of one API server. If it refuses a request, the error has its answer. */
export class KubernetesClient {
  constructor(
    private readonly address: KubernetesAddress,
    private readonly token: string,
    private readonly user?: string,
  ) {}

  /** The same client, with the name of another user and all permissions. */
  as(user: string): KubernetesClient {
    return new KubernetesClient(this.address, this.token, user);
  }

  get(path: string): Promise<unknown> {
    return this.ask('GET', path);
  }

  /** @param path Of the collection, for example `/api/v1/namespaces`. @returns undefined if the object exists already. */
  create(path: string, object: object): Promise<KubernetesObject | undefined> {
    return this.ask('POST', path, object, 409);
  }

  async replace(path: string, object: object): Promise<void> {
    await this.ask('PUT', path, object);
  }

  /** Deletes an object at once. Does nothing if there is none. */
  async remove(path: string): Promise<void> {
    await this.ask('DELETE', path, { gracePeriodSeconds: 0 }, 404);
  }

  private async ask(method: string, path: string, object?: object, ignored?: number) {
    const { endpoint, certificateAuthority: ca } = this.address;
    const headers = {
      authorization: `Bearer ${this.token}`,
      'content-type': 'application/json',
      ...(this.user && { 'impersonate-user': this.user, 'impersonate-group': 'system:masters' }),
    };
    const sent = request(`${endpoint}${path}`, { method, ca, headers, agent: false });
    const [response] = await once(sent.end(object && JSON.stringify(object)), 'response');
    const answer = (await json(response)) as KubernetesObject & { readonly message?: string };
    if (response.statusCode === ignored) return undefined;
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${response.statusCode} ${answer.message}`);
    return answer;
  }

  /** Returns a token that is valid for ten minutes. Creates the account if it is missing. */
  async serviceAccountToken(namespace: string, name: string, audience: string): Promise<string> {
    await this.create('/api/v1/namespaces', { metadata: { name: namespace } });
    const accounts = `/api/v1/namespaces/${namespace}/serviceaccounts`;
    await this.create(accounts, { metadata: { name } });
    const spec = { audiences: [audience], expirationSeconds: 600 };
    const made = await this.create(`${accounts}/${name}/token`, { spec });
    return made!.status!.token!;
  }
}
