import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { VaultClient } from '../../toolkit/clients/vault';

export interface Request {
  /** Method and path, as in `GET kgc/metadata/a`. */
  readonly line: string;
  // biome-ignore lint/suspicious/noExplicitAny: every endpoint has its own shape.
  readonly body: any;
}

/** An answer: data, or an error status. */
export type Reply = { readonly data?: object } | { readonly status: number; readonly error?: string };

/** An HTTP server that answers like Vault. Requests for which `reply` returns nothing get the status 404. */
export async function vaultStub(reply: (request: Request) => Reply | undefined) {
  const requests: Request[] = [];
  const server = createServer(async (incoming, outgoing) => {
    const sent = await text(incoming);
    const path = incoming.url!.replace('/v1/', '');
    const request = { line: `${incoming.method} ${path}`, body: sent ? JSON.parse(sent) : undefined };
    requests.push(request);
    const answer = reply(request) ?? { status: 404 };
    outgoing.statusCode = 'status' in answer ? answer.status : 200;
    outgoing.end(JSON.stringify('status' in answer ? { errors: answer.error ? [answer.error] : [] } : answer));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const stop = () => new Promise((resolve) => server.close(resolve));
  return { address, vault: new VaultClient(address, undefined, 'token'), requests, stop };
}

/** Names of the fields of a secret. */
export function subkeys(...fields: readonly string[]): Reply {
  return { data: { subkeys: Object.fromEntries(fields.map((field) => [field, null])) } };
}

/** Metadata of a secret. @param days Age of its current version. @default - the secret has no value yet */
export function metadata(labels: Readonly<Record<string, string>>, days?: number, now = new Date()): Reply {
  const written = new Date(now.getTime() - (days ?? 0) * 86_400_000);
  return {
    data: {
      current_version: days === undefined ? 0 : 3,
      updated_time: written.toISOString(),
      custom_metadata: labels,
    },
  };
}
