import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { KeyPair } from './authority';

/** Address of a server in a region, which answers on port 443. */
export interface Listener {
  readonly address: string;
  readonly tls: KeyPair;
}

/** Starts a server. @param listener @default - a free port of this machine, without TLS */
export async function listen(listener?: Listener): Promise<{ readonly server: Server; readonly url: string }> {
  if (listener) {
    const { address, tls } = listener;
    const server = createTlsServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) });
    // Otherwise, Node can close an idle connection just when the API server uses it for a login.
    server.keepAliveTimeout = 0;
    await once(server.listen(443, address), 'listening');
    return { server, url: `https://${address}` };
  }
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}
