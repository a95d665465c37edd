import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import { proxyFor } from '../../../toolkit/clients/proxy';
import { VaultClient } from '../../../toolkit/clients/vault';
import { request } from '../../../toolkit/clients/web';
import { restoreAfterEach } from '../../conditions';
import { awsAccess } from '../../context';
import { Authority } from '../../servers/authority';

restoreAfterEach();

test.each<[url: string, noProxy: string, isProxied: boolean]>([
  ['https://vault.example.org', '', true],
  ['https://127.0.0.1:8200', '', false],
  ['https://localhost:8200', '', false],
  ['https://[::1]:8200', '', false],
  ['https://vault.example.org', '*', false],
  ['https://vault.example.org', 'a.test, Example.org', false],
  ['https://vault.example.org', 'ample.org', true],
  ['https://vault.example.org', '*.example.org', false],
  ['https://example.org', '.example.org', true],
  ['https://example.org', 'example.org:443', false],
  ['https://example.org:8200', 'example.org:443', true],
  ['https://10.1.2.3', '10.0.0.0/8', false],
  ['https://11.1.2.3', '10.0.0.0/8,fd00::/8', true],
  ['https://[fd00::1]:8200', '[fd00::1]:8200', false],
  ['http://example.org', '', false],
])('%s with NO_PROXY=%s has a proxy: %s', (url, no_proxy, isProxied) => {
  const proxy = proxyFor(new URL(url), { https_proxy: 'proxy.example.org:3128', no_proxy });
  expect(proxy?.href).toBe(isProxied ? 'http://proxy.example.org:3128/' : undefined);
});

test('another kind of proxy is refused, without its password', () => {
  expect(() => proxyFor(new URL('https://example.org'), { HTTPS_PROXY: 'socks5://ann:secret@proxy' })).toThrow(
    /^HTTPS_PROXY is not the URL of an HTTP proxy\. Write it as http:\/\/proxy\.example\.org:3128\.$/,
  );
});

describe('behind a proxy', () => {
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  const tunnels: string[] = [];
  const sockets: Socket[] = [];
  const host = createTlsServer((_, response) => response.end('{"through":true}'));
  const port = (server: Pick<typeof host, 'address'>) => (server.address() as AddressInfo).port;
  // Every tunnel ends at the one server of this test.
  const proxy = createServer().on('connect', ({ url = '', headers }, client: Socket) => {
    tunnels.push(`${url} ${atob(headers['proxy-authorization']?.slice(6) ?? '')}`);
    if (!url.startsWith('vault')) return void client.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n');
    const far = connect(port(host), '127.0.0.1', () => client.write('HTTP/1.1 200 OK\r\n\r\n'));
    sockets.push(...[client, far].map((socket) => socket.on('error', () => {})));
    client.pipe(far).pipe(client);
  });
  let ca: string;
  beforeAll(async () => {
    const authority = Object.assign(new Authority(join(folder, 'ca')), { names: ['vault.invalid', '127.0.0.1'] });
    authority.issue(folder);
    ca = authority.pem;
    host.setSecureContext({ key: readFileSync(join(folder, 'tls.key')), cert: readFileSync(join(folder, 'tls.crt')) });
    await Promise.all([host, proxy].map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
  });
  beforeEach(() => {
    tunnels.length = 0;
    Object.assign(process.env, { HTTPS_PROXY: `http://ann:p%40ss@127.0.0.1:${port(proxy)}`, NO_PROXY: 'none.invalid' });
  });
  afterAll(() => {
    for (const socket of sockets) socket.destroy();
    host.closeAllConnections();
    for (const server of [host, proxy]) server.close();
    rmSync(folder, { recursive: true });
  });

  test('Vault is reached through one tunnel, and its certificate is verified', async () => {
    const vault = new VaultClient('https://vault.invalid:8200', ca);
    for (const path of ['a', 'b']) expect(await vault.expect('GET', path)).toEqual({ through: true });
    expect(tunnels).toEqual(['vault.invalid:8200 ann:p@ss']);
    await expect(new VaultClient('https://vault-2.invalid', ca).call('GET', 'a')).rejects.toThrow('does not match');
  });

  test('a port-forward is reached directly', async () => {
    expect(await new VaultClient(`https://127.0.0.1:${port(host)}`, ca).expect('GET', 'a')).toEqual({ through: true });
    expect(tunnels).toEqual([]);
  });

  test('AWS is asked through the proxy, and its refusal names the way out', async () => {
    const credentials = { accessKeyId: 'a', secretAccessKey: 'b' };
    const sts = new STSClient({ ...awsAccess({ region: 'eu-west-1' }), endpoint: 'https://sts.invalid', credentials });
    await expect(sts.send(new GetCallerIdentityCommand({}))).rejects.toThrow(
      /^The proxy 127\.0\.0\.1:\d+ does not connect to sts\.invalid \(.*403\)\. Check HTTPS_PROXY, or add the host to NO_PROXY\.$/,
    );
    expect(tunnels).toEqual(['sts.invalid:443 ann:p@ss']);
  });

  test('other hosts are asked through the proxy', async () => {
    await expect(request('https://github.invalid/a')).rejects.toThrow();
    expect(tunnels).toEqual(['github.invalid:443 ann:p@ss']);
  });
});
