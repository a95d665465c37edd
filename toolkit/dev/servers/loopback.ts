import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Starts a server on a free port. Tries again if another program takes the port first. */
export async function onFreePort<T>(start: (port: number) => Promise<T>, attempts = 3): Promise<T> {
  const probe = createServer();
  const port = await listen(probe);
  await once(probe.close(), 'close');
  return start(port).catch((error: Error) => {
    if (attempts === 1 || !/already in use/i.test(error.message)) throw error;
    return onFreePort(start, attempts - 1);
  });
}

/** Starts a server that gives every request the same answer. As a proxy, it forwards nothing. */
export async function startAnswering(status: number, body: string): Promise<{ readonly url: string; stop(): void }> {
  const server = createServer((_, response) => response.writeHead(status).end(body));
  return { url: `http://127.0.0.1:${await listen(server)}`, stop: () => server.close().closeAllConnections() };
}
