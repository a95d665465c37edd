import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { runProgram, SECRET } from '../../../cli/run-program';
import { Authority } from '../../../servers/authority';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-live-'));
const tls = (name = '') => join(folder, 'tls', name);
const namespace = (name: string, children: readonly string[]) => ({
  [`${name}sys/mounts`]: { 'kv/': { type: 'kv' }, 'sys/': { type: 'ns_system' } },
  [`${name}sys/auth`]: { 'people/': { type: 'ldap', accessor: name }, 'token/': { type: 'ns_token' } },
  [`${name}auth/people/groups/?list=true`]: { keys: ['R&D #1/ü'] },
  [`${name}auth/people/groups/R%26D%20%231/%C3%BC`]: { policies: ['app'] },
  [`${name}sys/policies/acl/?list=true`]: { keys: ['app'] },
  [`${name}sys/policies/acl/app`]: { policy: 'path "kv/*" { capabilities = ["read"] }' },
  ...(children.length > 0 && { [`${name}sys/namespaces/?list=true`]: { keys: children } }),
});

let server: Server;
let data: Record<string, object>;
let requests: { readonly path: string; readonly at: number; readonly token: unknown; readonly isKnown: boolean }[];
/** Value of Retry-After for the next request, which is then refused. */
let throttle: string | undefined;
beforeAll(async () => {
  mkdirSync(tls());
  const authority = new Authority(folder);
  authority.names = ['vault.example'];
  authority.issue(tls());
  const [key, cert, ca] = ['tls.key', 'tls.crt', 'ca.crt'].map((name) => readFileSync(tls(name)));
  server = createServer(
    { key, cert, ca, requestCert: true, rejectUnauthorized: false },
    ({ url, headers, socket }, response) => {
      const path = `${headers['x-vault-namespace'] ?? ''}${url!.slice(4)}`;
      if (path.startsWith('sys/health')) return void response.end('{"version":"1.21.4+ent","enterprise":true}');
      const isKnown = (socket as TLSSocket).getPeerX509Certificate() !== undefined;
      requests.push({ path, at: Date.now(), token: headers['x-vault-token'], isKnown });
      if (throttle) response.writeHead(429, { 'Retry-After': throttle }).end('Too many requests');
      else
        response
          .writeHead(data[path] ? 200 : 404)
          .end(JSON.stringify(data[path] ? { data: data[path] } : { errors: [] }));
      throttle = undefined;
    },
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
beforeEach(() => {
  data = {
    ...namespace('', []),
    ...namespace('admin/', ['shop/']),
    ...namespace('admin/shop/', ['eu/']),
    ...namespace('admin/shop/eu/', []),
  };
  requests = [];
});
afterAll(() => {
  server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

const live = (args: readonly string[], variables: Readonly<Record<string, string>> = {}) =>
  runProgram(['access', '--live', ...args], {
    VAULT_ADDR: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    ...{ VAULT_TOKEN: SECRET, VAULT_CACERT: tls('ca.crt'), VAULT_TLS_SERVER_NAME: 'vault.example', HOME: folder },
    ...variables,
  });

test('it reads the namespace of VAULT_NAMESPACE and all below it, and the policy covers them', async () => {
  const { status, stdout } = await live(['--path', 'shop/eu/kv/db'], { VAULT_NAMESPACE: '/admin' });
  expect(status).toBe(0);
  expect(stdout).toContain('through "shop/eu/kv/*" of policy shop/eu/app; shop/eu/auth/people/groups/R&D #1/ü');
  expect(stdout.match(/through/g)).toHaveLength(2);
  expect(stdout).toContain('logins in the namespaces above admin/');
  expect(requests.filter(({ path }) => !path.startsWith('admin/'))).toEqual([]);
  const { stdout: policy } = await live(['--policy'], { VAULT_NAMESPACE: 'admin' });
  for (const path of ['sys/namespaces', 'shop/sys/namespaces', 'shop/eu/auth/people/groups/*'])
    expect(policy).toContain(`path "${path}"`);
});

test('an auth method that is not built in is named, and not read', async () => {
  data['sys/auth'] = { 'own/': { type: 'acme-login' } };
  const { status, stdout } = await live([]);
  expect([status, stdout]).toEqual([
    3,
    expect.stringContaining("auth/own/: the plugin 'acme-login' is not a built-in auth method"),
  ]);
  expect(requests.filter(({ path }) => path.startsWith('auth/own'))).toEqual([]);
});

test('after status 429, nothing is sent before the time of Retry-After', async () => {
  throttle = '1';
  expect((await live([])).status).toBe(0);
  expect(requests[1]!.path).toBe(requests[0]!.path);
  expect(requests[1]!.at).toBeGreaterThanOrEqual(requests[0]!.at + 1000);
  throttle = '3600';
  expect(await live([])).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining('A rate limit of Vault refuses'),
  });
});

test('VAULT_RATE_LIMIT spaces the requests', async () => {
  const started = Date.now();
  await live([], { VAULT_RATE_LIMIT: '20:5' });
  expect(requests.at(-1)!.at).toBeGreaterThanOrEqual(started + (requests.length - 1) * 49);
});

test('the token of vault login and the variables for TLS work as with the vault command', async () => {
  writeFileSync(join(folder, '.vault-token'), `stored-${SECRET}\n`);
  const client = { VAULT_CLIENT_CERT: tls('tls.crt'), VAULT_CLIENT_KEY: tls('tls.key') };
  expect((await live([], { VAULT_TOKEN: '', VAULT_CACERT: '', VAULT_CAPATH: tls(), ...client })).status).toBe(0);
  rmSync(join(folder, '.vault-token'));
  expect(requests.every(({ token, isKnown }) => token === `stored-${SECRET}` && isKnown)).toBe(true);
  expect((await live([], { VAULT_CACERT: '', VAULT_TLS_SERVER_NAME: '', VAULT_SKIP_VERIFY: 'true' })).status).toBe(0);
});

test.each<[Record<string, string>, string]>([
  [{ VAULT_ADDR: '' }, 'VAULT_ADDR is not set.'],
  [{ VAULT_TOKEN: '' }, 'Run vault login, or set VAULT_TOKEN.'],
  [{ VAULT_CACERT: '' }, 'Check VAULT_ADDR and VAULT_CACERT.'],
  [{ VAULT_TLS_SERVER_NAME: '' }, 'ERR_TLS_CERT_ALTNAME_INVALID'],
  [{ VAULT_CACERT: '', VAULT_CAPATH: '/no/such/folder' }, "VAULT_CAPATH: '/no/such/folder' has no certificate."],
  [{ VAULT_CLIENT_CERT: __filename }, 'are not a certificate and its key.'],
  [{ VAULT_SKIP_VERIFY: 'maybe' }, "VAULT_SKIP_VERIFY: 'maybe' is not allowed."],
  [{ VAULT_NAMESPACE: 'a b' }, "VAULT_NAMESPACE: 'a b' is not a namespace."],
  [{ VAULT_RATE_LIMIT: '0' }, "VAULT_RATE_LIMIT: '0' is not a rate."],
])('%j is refused before anything is read', async (variables, message) => {
  expect(await live([], variables)).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
  expect(requests).toEqual([]);
});

test('with an environment of the project, it shows where Vault differs', async () => {
  const { differences } = JSON.parse((await live(['--env', 'prod', '--json'])).stdout)[0].live;
  expect(differences).toEqual(
    expect.arrayContaining([
      'policy app: only in Vault',
      'policy ci-apply: only in the program',
      'auth/kubernetes/role/kgc-sidecar: only in the program',
    ]),
  );
  expect(differences.join()).not.toContain('${');
});
