import { mkdtempSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer, type Server } from 'node:tls';
import { staging } from '../../../../environments/staging';
import { certificate } from '../../../../toolkit/operate/doctor/checks/certificate';
import { checkContext } from '../../../check-context';
import { parseEnvironment } from '../../../example/project';
import { Authority } from '../../../servers/authority';

const folder = mkdtempSync(join(tmpdir(), 'certificate-'));
let server: Server;
let address: string;
beforeAll(async () => {
  // Valid for a day.
  new Authority(join(folder, 'authority')).issue(folder);
  const read = (file: string) => readFileSync(join(folder, file));
  server = createServer({ cert: read('tls.crt'), key: read('tls.key') });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  address = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close());

const run = (hours: number, variables: Readonly<Record<string, string>> = {}) => {
  const now = new Date(Date.now() + hours * 3_600_000);
  const all = { VAULT_ADDR: address, VAULT_CACERT: join(folder, 'ca.crt'), ...variables };
  return certificate.run(checkContext({ environment: parseEnvironment(staging), stacks: [], variables: all, now }));
};

test.each([
  [1, 'ok', 'valid for'],
  [16, 'ok', 'valid for'],
  [18, 'warning', 'its renewal is late'],
  [22, 'failure', 'its renewal has failed'],
  [25, 'failure', 'expired on'],
])('%d hours after it was issued for a day, the certificate is: %s', async (hours, verdict, found) => {
  expect(await run(hours)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('a certificate of another authority is a failure', async () => {
  const other = mkdtempSync(join(tmpdir(), 'certificate-'));
  const { file } = new Authority(other);
  const finding = await run(1, { VAULT_CACERT: file });
  expect(finding).toMatchObject({ verdict: 'failure', found: expect.stringContaining('but not trusted') });
});

test('without a TLS connection, the check cannot be done', async () => {
  await expect(run(1, { VAULT_ADDR: 'https://127.0.0.1:1' })).rejects.toThrow('No TLS connection to 127.0.0.1');
  await expect(run(1, { VAULT_ADDR: 'http://127.0.0.1:1' })).rejects.toThrow('does not use TLS');
});
