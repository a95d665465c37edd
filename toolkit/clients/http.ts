import { Agent as HttpAgent, request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { Readable } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';
import { UserError } from '../../constructs/user-error';
import { type Content, chunksOf } from './content';
import { ProxiedAgent } from './proxy';

export type TlsOptions = Pick<ConnectionOptions, 'cert' | 'key' | 'servername' | 'rejectUnauthorized'>;

export interface HttpRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Content | undefined;
  /** PEM of the certificate authority to trust. Undefined for those of Node.js. */
  readonly ca: string | undefined;
  /** Longest time without any data. */
  readonly seconds: number;
  readonly tls?: TlsOptions | undefined;
  /** Whether the request is one of thousands, which get {@link manyConnections}. @default false */
  readonly bulk?: boolean;
}

/** Connections are reused, because `kubectl port-forward` can end when one is closed (kubernetes/kubernetes#111825). */
function agentsWith(maxSockets: number) {
  const connections = { keepAlive: true, maxSockets };
  return { http: new HttpAgent(connections), https: new ProxiedAgent(connections) };
}

export const manyConnections = 16;
const [usualAgents, bulkAgents] = [agentsWith(4), agentsWith(manyConnections)];

/**
 * Sends one request. Both bodies are streamed.
 *
 * @param read Consumes the response.
 * @throws UserError with the `code` of the system, if the connection fails.
 */
export function send<T>(
  url: string,
  { method, headers, body, ca, seconds, tls, bulk }: HttpRequest,
  read: (response: IncomingMessage) => Promise<T>,
): Promise<T> {
  const agents = bulk ? bulkAgents : usualAgents;
  const [request, agent] = url.startsWith('http:') ? [httpRequest, agents.http] : [httpsRequest, agents.https];
  return new Promise((resolve, reject) => {
    // The error for a name with several addresses has a code and no message.
    const fail = ({ code, message }: NodeJS.ErrnoException) =>
      reject(Object.assign(new UserError(message || String(code)), { code }));
    const sent = request(url, {
      method,
      ...(ca && { ca }),
      ...tls,
      timeout: seconds * 1000,
      agent,
      headers: { ...headers, ...(body && { 'Content-Length': body.length }) },
    });
    const source = body && !Buffer.isBuffer(body) ? Readable.from(chunksOf(body), { objectMode: false }) : undefined;
    sent
      .on('error', fail)
      .once('close', () => source?.destroy())
      .once('timeout', () => sent.destroy(new UserError(`${url.split('/v1/').at(-1)} took longer than ${seconds} s`)))
      .once('response', (response) => {
        // A refusal or a redirect can arrive before the end of the upload.
        const isEarly = !sent.writableEnded;
        if (isEarly) source?.unpipe(sent);
        read(response)
          .then(resolve, fail)
          .finally(() => (isEarly || !response.complete) && sent.destroy());
      });
    if (source) source.on('error', (error) => sent.destroy(error)).pipe(sent);
    else sent.end(body);
  });
}
