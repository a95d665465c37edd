import { Agent as HttpAgent, request as httpRequest } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { UserError } from '../../constructs/user-error';
import { printable } from '../output';

export type Method = 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE' | 'LIST';

export interface Answer {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: every endpoint of Vault has its own shape.
  readonly body: any;
}

/** What a node reports about itself, without a token. */
export interface Health {
  readonly state: 'active' | 'standby' | 'sealed' | 'not initialized';
  readonly version: string;
  /** Absent while Vault is sealed. */
  readonly clusterId?: string;
  readonly clusterName?: string;
}

/** An error status that Vault answered with. */
export class VaultRefusal extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(printable(message));
  }
}

export interface CallOptions {
  /** @default - the token of the client */
  readonly token?: string;
  readonly body?: object;
  /** Timeout. @default 5 */
  readonly seconds?: number;
  /** Lifetime of the response-wrapping token to answer with, such as `60s`. @default - the response is not wrapped */
  readonly wrapTtl?: string;
}

interface HttpAnswer {
  readonly status: number;
  readonly location: string | undefined;
  readonly body: Buffer;
}

/** Connections are reused, because `kubectl port-forward` can end when one is closed (kubernetes/kubernetes#111825). */
const connections = { keepAlive: true, maxSockets: 4 };
const agents = { http: new HttpAgent(connections), https: new HttpsAgent(connections) };

/** HTTP client for one Vault address. */
export class VaultClient {
  /**
   * @param ca PEM of the certificate authority that issued Vault's certificate. @default - the authorities that Node.js trusts
   * @param token Used by calls that pass none.
   */
  constructor(
    readonly address: string,
    private readonly ca?: string,
    private readonly token?: string,
  ) {}

  /**
   * Calls an endpoint, and returns error statuses too.
   *
   * @param path Below `/v1/`.
   */
  async call(method: Method, path: string, options: CallOptions = {}): Promise<Answer> {
    const { token = this.token, body, seconds = 5, wrapTtl } = options;
    const bytes = body && Buffer.from(JSON.stringify(body));
    const headers = {
      ...(token && { 'X-Vault-Token': token }),
      ...(wrapTtl && { 'X-Vault-Wrap-TTL': wrapTtl }),
      ...(method === 'PATCH' && { 'Content-Type': 'application/merge-patch+json' }),
    };
    const answer = await this.send(method, path, seconds, bytes, headers);
    return { status: answer.status, body: this.parse(answer) };
  }

  /** @throws VaultRefusal with Vault's message, unless the status is 2xx. */
  async expect(method: Method, path: string, options: CallOptions = {}) {
    const { status, body } = await this.call(method, path, options);
    if (status >= 300) {
      throw new VaultRefusal(status, `${method} ${path}: ${status} ${(body?.errors ?? []).join('; ')}`);
    }
    return body;
  }

  /** @see https://developer.hashicorp.com/vault/api-docs/system/health */
  async health(seconds?: number): Promise<Health> {
    // Without these parameters a standby answers with an error status.
    const path = 'sys/health?standbyok=true&perfstandbyok=true';
    const { status, body } = await this.call('GET', path, seconds === undefined ? {} : { seconds });
    const states: Readonly<Record<number, Health['state']>> = { 501: 'not initialized', 503: 'sealed' };
    const state = status === 200 ? (body.standby ? 'standby' : 'active') : states[status];
    if (!state)
      throw new UserError(`Vault at ${this.address} reports its health with the unexpected status ${status}.`);
    return {
      state,
      version: body.version ?? '',
      ...(body.cluster_id && { clusterId: body.cluster_id, clusterName: body.cluster_name }),
    };
  }

  /**
   * Transfers binary data, for up to ten minutes. Follows the redirect of a standby to the active node.
   *
   * @param type Content type of the bytes. @default - none
   * @throws VaultRefusal with Vault's message, unless the status is 2xx.
   * @throws UserError if the active node cannot be reached from here.
   */
  async transfer(method: 'GET' | 'POST', path: string, bytes?: Buffer, type?: string): Promise<Buffer> {
    const headers = { ...(this.token && { 'X-Vault-Token': this.token }), ...(type && { 'Content-Type': type }) };
    const answer = await this.send(method, path, 600, bytes, headers).catch(
      ({ code, message }: NodeJS.ErrnoException) => {
        const hint = ['ENOTFOUND', 'EAI_AGAIN'].includes(code ?? '')
          ? '. If only the cluster resolves this name, run kubectl port-forward -n vault svc/vault-active 8200 and set VAULT_ADDR=https://127.0.0.1:8200'
          : '';
        throw new UserError(`Vault at ${this.address} does not answer: ${message}${hint}`);
      },
    );
    const { status, location, body } = answer;
    if (status === 307 && location) {
      return this.redirectedTo(new URL(location).origin).transfer(method, path, bytes, type);
    }
    if (status < 300) return body;
    const errors = /^\s*\{/.test(body.toString('utf8', 0, 100)) ? JSON.parse(body.toString()).errors : [];
    throw new VaultRefusal(status, `${method} ${path}: ${status} ${errors.join('; ')}`);
  }

  private send(
    method: string,
    path: string,
    seconds: number,
    body: Buffer | undefined,
    headers: Readonly<Record<string, string>>,
  ): Promise<HttpAnswer> {
    const [request, agent] = this.address.startsWith('http:')
      ? [httpRequest, agents.http]
      : [httpsRequest, agents.https];
    return new Promise((resolve, reject) => {
      const sent = request(
        `${this.address}/v1/${path}`,
        {
          method,
          ...(this.ca && { ca: this.ca }),
          timeout: seconds * 1000,
          agent,
          headers: { ...headers, ...(body && { 'Content-Length': body.length }) },
        },
        (response) => {
          const { statusCode: status = 0, headers: received } = response;
          buffer(response).then((bytes) => resolve({ status, location: received.location, body: bytes }), reject);
        },
      );
      sent
        .once('error', ({ code, message }: NodeJS.ErrnoException) => {
          // Vault closed an idle connection at the same time. Only a read can be sent again.
          if (sent.reusedSocket && code === 'ECONNRESET' && !body) {
            resolve(this.send(method, path, seconds, body, headers));
            return;
          }
          // The error for a name with several addresses has a code and no message.
          reject(Object.assign(new UserError(message || code), { code }));
        })
        .once('timeout', () => sent.destroy(new UserError(`${path} took longer than ${seconds} s`)));
      sent.end(body);
    });
  }

  private parse({ status, body }: HttpAnswer) {
    if (body.length === 0) return {};
    try {
      return JSON.parse(body.toString());
    } catch {
      throw new UserError(`${this.address} answered with status ${status} and not as Vault does. Is there a proxy?`);
    }
  }

  private redirectedTo(address: string): VaultClient {
    if (address === this.address) throw new UserError(`Vault at ${address} redirects to itself, so no node is active.`);
    if (address.startsWith('http:') && !this.address.startsWith('http:')) {
      throw new UserError(
        `Vault at ${this.address} redirects to ${address}. Not followed: the token would be sent without TLS.`,
      );
    }
    return new VaultClient(address, this.ca, this.token);
  }
}
