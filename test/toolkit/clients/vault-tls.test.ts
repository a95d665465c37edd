import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { connectToVault, vaultClient } from '../../../toolkit/clients/vault-connection';
import { Identity, type Variables } from '../../../toolkit/identity';
import { Authority } from '../../servers/authority';

const folder = mkdtempSync(join(tmpdir(), 'vault-tls-'));
const tls = (name = '') => join(folder, 'tls', name);
let server: Server;
beforeAll(async () => {
  mkdirSync(tls());
  const authority = new Authority(folder);
  authority.names = ['vault.example'];
  authority.issue(tls());
  writeFileSync(join(folder, '.vault-token'), 'hvs.stored\n');
  const [key, cert] = ['tls.key', 'tls.crt'].map((name) => readFileSync(tls(name)));
  server = createServer(
    { key, cert, requestCert: true, rejectUnauthorized: false },
    ({ headers, socket }, response) => {
      const hasCertificate = (socket as TLSSocket).getPeerX509Certificate() !== undefined;
      response.end(JSON.stringify({ token: headers['x-vault-token'], hasCertificate }));
    },
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => server.close().closeAllConnections());

function target(variables: Variables) {
  const VAULT_ADDR = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    stacks: [],
    identity: new Identity({ HOME: folder, VAULT_ADDR, VAULT_TLS_SERVER_NAME: 'vault.example', ...variables }),
  };
}

test.each([
  ['VAULT_CACERT', () => tls('ca.crt')],
  ['VAULT_CACERT_BYTES', () => readFileSync(tls('ca.crt'), 'utf8')],
  ['VAULT_CAPATH', () => tls()],
])('with %s, the clients of Vault and of a pod send the stored token and the client certificate', async (name, ca) => {
  const { address, vault } = await connectToVault(
    target({ [name]: ca(), VAULT_CLIENT_CERT: tls('tls.crt'), VAULT_CLIENT_KEY: tls('tls.key') }),
  );
  for (const client of [vault, vault.at(address)]) {
    expect(await client.expect('GET', 'sys/leader')).toEqual({ token: 'hvs.stored', hasCertificate: true });
  }
});

test('a certificate for another server name is refused', async () => {
  const other = target({ VAULT_CAPATH: tls(), VAULT_TLS_SERVER_NAME: 'other.example' });
  await expect(connectToVault(other)).rejects.toThrow('ERR_TLS_CERT_ALTNAME_INVALID');
});

test('VAULT_SKIP_VERIFY applies only to a client that allows it', async () => {
  const skipping = target({ VAULT_SKIP_VERIFY: 'true' });
  expect(await vaultClient(skipping, { allowSkipVerify: true }).vault.health()).toMatchObject({ state: 'active' });
  await expect(vaultClient(skipping).vault.health()).rejects.toThrow('certificate');
  await expect(connectToVault(skipping)).rejects.toThrow('Check VAULT_ADDR and VAULT_CACERT.');
});
