import type { Answer, CallOptions, Method, VaultClient } from '../../toolkit/clients/vault';

type Options = Omit<CallOptions, 'token'>;

/** A request that Vault answered. */
export interface Asked {
  readonly path: string;
  readonly refused: boolean;
}

/** Vault for the holder of a token. */
export class VaultSession {
  constructor(
    /** Returns a client of a node that answers. */
    private readonly connect: (token: string) => Promise<VaultClient>,
    readonly token: string,
    /** Gets all that is asked. */
    private readonly asked: Asked[],
  ) {}

  as(token: string): VaultSession {
    return new VaultSession(this.connect, token, this.asked);
  }

  async call(method: Method, path: string, options: Options = {}): Promise<Answer> {
    const answer = await (await this.connect(this.token)).call(method, path, { seconds: 60, ...options });
    this.asked.push({ path: method === 'LIST' ? `${path}/` : path, refused: answer.status === 403 });
    return answer;
  }

  /** @throws Error with what Vault says, unless it answers 2xx. */
  async expect(method: Method, path: string, options: Options = {}) {
    const { status, body } = await this.call(method, path, { seconds: 60, ...options });
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${(body?.errors ?? []).join('; ')}`);
    return body;
  }

  async read(path: string) {
    return (await this.expect('GET', path)).data;
  }

  async write(path: string, body: object = {}) {
    return (await this.expect('POST', path, { body })).data;
  }

  /** @throws Error unless Vault refuses it for want of rights. */
  async isRefused(method: Method, path: string, body?: object): Promise<void> {
    const { status } = await this.call(method, path, body && { body });
    if (status !== 403) throw new Error(`${method} ${path} answers ${status}, not 403`);
  }
}
