import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { UserError } from '../../../constructs/user-error';
import { VaultClient } from '../../../toolkit/clients/vault';

let answer: readonly [status: number, body: string, location?: string];
const server = createServer((_, response) => {
  const [status, body, location] = answer;
  response.writeHead(status, location ? { location } : {}).end(body);
});
let vault: VaultClient;
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  vault = new VaultClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, undefined, 'token');
});
afterAll(() => server.close());

test('a response from a proxy is not mistaken for one from Vault', async () => {
  answer = [502, '<html>Bad Gateway</html>'];
  const error: Error = await vault.call('GET', 'sys/health').catch((thrown) => thrown);
  expect(error.message).toMatch(/^http:\S+ answered with status 502 and not as Vault does. Is there a proxy\?$/);
  expect(error.constructor).toBe(UserError);
});

test('if a name has several addresses, the error has the reason for each', async () => {
  const error: Error = await new VaultClient('http://localhost:1').call('GET', 'sys/health').catch((thrown) => thrown);
  expect(error).toMatchObject({ code: 'ECONNREFUSED', message: expect.stringContaining('ECONNREFUSED') });
  expect(error.constructor).toBe(UserError);
});

test('if the name of the leader resolves only in the cluster, the error has the port-forward to use', async () => {
  answer = [307, '', 'http://vault-0.vault-internal.invalid:8200/v1/sys/storage/raft/snapshot'];
  await expect(vault.transfer('GET', 'sys/storage/raft/snapshot')).rejects.toThrow(
    /vault-0\.vault-internal\.invalid:8200 does not answer: .*kubectl port-forward -n vault svc\/vault-active 8200/,
  );
});
