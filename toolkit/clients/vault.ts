import { buffer } from 'node:stream/consumers';
import { withRetries } from '../../checks/retries';
import { UserError } from '../../constructs/user-error';
import { printable } from '../text';
import type { Content } from './content';
import { type HttpRequest, send, type TlsOptions } from './http';

export type Method = 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE' | 'LIST';

export interface Answer {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: every endpoint of Vault has its own shape.
  readonly body: any;
  /** The header Retry-After, if a `bulk` call is throttled. */
  readonly retryAfter?: string;
}

/** What a node reports about itself, without a token. */
export interface Health {
  readonly state: 'active' | 'standby' | 'sealed' | 'not initialized';
  readonly version: string;
  /** Absent while Vault is sealed. */
  readonly clusterId?: string;
  readonly clusterName?: string;
  /** Absent if the server does not report its edition. */
  readonly enterprise?: boolean;
}

/** Encodes a path whose names can have any character, for a request. */
export function encodedPath(path: string): string {
  return path.split('/').map(encodeURIComponent).join('/');
}

/** Status of `sys/health` on a node that was removed from its Raft cluster. */
export const REMOVED = 530;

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
  /** Whether the call is one of thousands. The caller then paces them, and gets the answers that are throttled. @default false */
  readonly bulk?: boolean;
  /** Whether a throttled or interrupted call is sent again. @default true */
  readonly retry?: boolean;
}

interface ClientOptions {
  /** Namespace of all calls, with a slash at its end. @default - the root namespace */
  readonly namespace?: string;
  readonly tls?: TlsOptions;
}

/** Consumes the body of an answer. */
type Reader<T> = (chunks: AsyncIterable<Buffer>) => Promise<T>;

interface HttpAnswer<T> {
  readonly status: number;
  readonly location: string | undefined;
  readonly retryAfter: string | undefined;
  /** The body, unless a reader has consumed it. */
  readonly body: Buffer;
  readonly result?: T;
}

/** HTTP client for one Vault address. */
export class VaultClient {
  /**
   * @param ca PEM of the certificate authority that issued Vault's certificate. @default - the authorities that Node.js trusts
   * @param token Used by calls that pass none.
   */
  constructor(
    readonly address: string,
    private readonly ca?: string,
    private token?: string,
    private readonly options: ClientOptions = {},
  ) {}

  /** Full path with a slash at its end. Empty for the root namespace. */
  get namespace(): string {
    return this.options.namespace ?? '';
  }

  /** Returns a client for the namespace with this full path. */
  inNamespace(path: string): VaultClient {
    const namespace = `${path}/`.replace(/\/+/g, '/').replace(/^\//, '');
    return new VaultClient(this.address, this.ca, this.token, { ...this.options, namespace });
  }

  /** Returns a client for another address of this Vault, such as a port-forward to one pod. */
  at(address: string): VaultClient {
    return new VaultClient(address, this.ca, this.token, this.options);
  }

  get hasToken(): boolean {
    return Boolean(this.token);
  }

  /** Replaces the token of the client, after a new login. */
  useToken(token: string): void {
    this.token = token;
  }

  /**
   * Calls an endpoint, and returns error statuses too. Retries as {@link withRetries} does.
   *
   * @param path Below `/v1/`.
   */
  async call(method: Method, path: string, options: CallOptions = {}): Promise<Answer> {
    const { token = this.token, body, seconds = 5, wrapTtl, bulk = false, retry = true } = options;
    const bytes = body && Buffer.from(JSON.stringify(body));
    const headers = {
      ...(token && { 'X-Vault-Token': token }),
      ...(wrapTtl && { 'X-Vault-Wrap-TTL': wrapTtl }),
      ...(method === 'PATCH' && { 'Content-Type': 'application/merge-patch+json' }),
    };
    const answer = await this.send(path, { method, seconds, body: bytes, headers, bulk, retry });
    const { status, retryAfter } = answer;
    // A proxy that throttles does not answer with JSON.
    if (bulk && status === 429) return { status, body: {}, ...(retryAfter && { retryAfter }) };
    return { status, body: this.parse(answer) };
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
    if (status === REMOVED) {
      throw new UserError(
        `Vault at ${this.address} reports the status ${status}: it was removed from its cluster. If it is a new node, run npx strongroom resize <environment>`,
      );
    }
    if (!state)
      throw new UserError(`Vault at ${this.address} reports its health with the unexpected status ${status}.`);
    return {
      state,
      version: body.version ?? '',
      ...(body.cluster_id && { clusterId: body.cluster_id, clusterName: body.cluster_name }),
      ...(typeof body.enterprise === 'boolean' && { enterprise: body.enterprise }),
    };
  }

  /**
   * Transfers binary data, for as long as data flows. Follows the redirect of a standby to the active node.
   *
   * @param type Content type of the bytes. @default - none
   * @throws VaultRefusal with Vault's message, unless the status is 2xx.
   * @throws UserError if the active node cannot be reached from here.
   */
  transfer(method: 'GET' | 'POST', path: string, bytes?: Content, type?: string): Promise<Buffer> {
    return this.stream(method, path, buffer, bytes, type);
  }

  /** As {@link transfer}, but `read` consumes the answer while it arrives. */
  async stream<T>(method: 'GET' | 'POST', path: string, read: Reader<T>, bytes?: Content, type?: string): Promise<T> {
    const headers = { ...(this.token && { 'X-Vault-Token': this.token }), ...(type && { 'Content-Type': type }) };
    const answer = await this.send(path, { method, seconds: 600, body: bytes, headers }, read).catch((error) => {
      if (!error.code) throw error;
      const hint = ['ENOTFOUND', 'EAI_AGAIN'].includes(error.code)
        ? '. If only the cluster resolves this name, run kubectl port-forward -n vault svc/vault-active 8200 and set VAULT_ADDR=https://127.0.0.1:8200'
        : '';
      throw new UserError(`Vault at ${this.address} does not answer: ${error.message}${hint}`);
    });
    const { status, location, body, result } = answer;
    if (status === 307 && location) {
      return this.redirectedTo(new URL(location).origin).stream(method, path, read, bytes, type);
    }
    if (status < 300) return result as T;
    const errors = /^\s*\{/.test(body.toString('utf8', 0, 100)) ? JSON.parse(body.toString()).errors : [];
    throw new VaultRefusal(status, `${method} ${path}: ${status} ${errors.join('; ')}`);
  }

  private send<T>(
    path: string,
    request: Omit<HttpRequest, 'ca'> & Pick<CallOptions, 'retry'>,
    read?: Reader<T>,
  ): Promise<HttpAnswer<T>> {
    const { namespace, tls } = this.options;
    const isHealth = path.startsWith('sys/health');
    // Only the root namespace has sys/health.
    const sent = { ...request.headers, ...(namespace && !isHealth && { 'X-Vault-Namespace': namespace }) };
    const once = () =>
      send<HttpAnswer<T>>(
        `${this.address}/v1/${path}`,
        { ...request, headers: sent, ca: this.ca, tls },
        async (response) => {
          const { statusCode: status = 0, headers } = response;
          const head = { status, location: headers.location, retryAfter: headers['retry-after'] };
          if (read && status < 300) return { ...head, body: Buffer.alloc(0), result: await read(response) };
          return { ...head, body: await buffer(response) };
        },
      );
    if (request.retry === false) return once();
    // These report a state: 503 is a sealed node, and 429 of sys/health is a standby.
    const isFinal = (status: number) => status === 503 || isHealth || (status === 429 && request.bulk);
    return withRetries(request.method, once, (answer) => (isFinal(answer.status) ? undefined : answer));
  }

  private parse({ status, body }: HttpAnswer<unknown>) {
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
    return this.at(address);
  }
}
