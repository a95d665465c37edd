import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import { attempts, pauseAfter } from '../../../checks/retries';
import { VaultClient } from '../../../toolkit/clients/vault';
import { request } from '../../../toolkit/clients/web';
import { useAws } from '../../cli/use-aws';
import { awsAccess } from '../../context';

type Reply = number | 'reset' | readonly [status: number, retryAfter: string];
/** The next answers. After them, all requests succeed. */
let replies: Reply[] = [];
let received = 0;
const server = createServer((incoming, outgoing) => {
  received++;
  const reply = replies.shift() ?? 200;
  if (reply === 'reset') return void incoming.socket.destroy();
  const [status, retryAfter] = typeof reply === 'number' ? [reply] : reply;
  const xml =
    status === 200
      ? '<R><GetCallerIdentityResult/></R>'
      : '<ErrorResponse><Error><Code>E</Code></Error></ErrorResponse>';
  outgoing.writeHead(status, retryAfter ? { 'retry-after': retryAfter } : {}).end(incoming.url === '/' ? xml : '{}');
});
const address = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => {
  server.closeAllConnections();
  server.close();
});
useAws(address);

/** @returns how many requests arrived */
async function sent(call: () => Promise<unknown>, ...given: readonly Reply[]): Promise<number> {
  [replies, received] = [[...given], 0];
  await call().catch(() => {});
  return received;
}

describe.each<[string, (method: 'GET' | 'POST') => Promise<unknown>]>([
  ['Vault', (method) => new VaultClient(address()).call(method, 'a')],
  ['a transfer of Vault', (method) => new VaultClient(address()).transfer(method, 'a')],
  ['another host', (method) => request(`${address()}/a`, { method })],
])('%s', (_, call) => {
  test.each<[string, 'GET' | 'POST', readonly Reply[], number]>([
    ['a throttled write is repeated', 'POST', [429, [429, '0']], 3],
    ['a secondary rate limit is repeated', 'POST', [[403, '0']], 2],
    ['a pause of an hour is not waited for', 'GET', [[429, '3600']], 1],
    ['a refusal is not repeated', 'GET', [403], 1],
    ['a read is repeated after a broken connection', 'GET', ['reset'], 2],
    [
      'a read is repeated after errors of a gateway, but not forever',
      'GET',
      [502, 504, 502, 502],
      attempts.interrupted,
    ],
    ['a write is not repeated after a broken connection', 'POST', ['reset'], 1],
    ['a write is not repeated after an error of a gateway', 'POST', [502], 1],
  ])('%s', async (_, method, given, expected) => {
    expect(await sent(() => call(method), ...given)).toBe(expected);
  });
});

test('the statuses of a standby and of a sealed node are answers', async () => {
  expect(await sent(() => new VaultClient(address()).call('GET', 'sys/health'), 429)).toBe(1);
  expect(await sent(() => new VaultClient(address()).call('GET', 'a'), 503)).toBe(1);
});

test('AWS has the same policy', async () => {
  const call = () => new STSClient(awsAccess({ region: 'eu-west-1' })).send(new GetCallerIdentityCommand({}));
  expect(await sent(call, 429, 429, 429)).toBe(4);
  expect(await sent(call, [429, '3600'])).toBe(1);
  expect(await sent(call, 403)).toBe(1);
});

test('a pause is as long as the server asks, in seconds or as a date, and the attempts end', () => {
  const pause = (retryAfter: string, attempt = 1) => pauseAfter(attempt, { kind: 'throttled', retryAfter });
  expect(pause('7')).toBe(7000);
  expect(pause(new Date(Date.now() + 50_000).toUTCString())).toBeGreaterThan(1000);
  expect(pause('soon')).toBeLessThanOrEqual(200);
  expect(pause('1', attempts.throttled)).toBeUndefined();
});
