import { dev } from '../../../../environments/dev';
import type { Kubectl } from '../../../../toolkit/clients/kubectl';
import { admission } from '../../../../toolkit/operate/verify/checks/admission';
import { drain } from '../../../../toolkit/operate/verify/checks/drain';
import { TestCluster } from '../../../../toolkit/operate/verify/test-cluster';
import { parseEnvironment } from '../../../example/project';

// test/e2e/platform runs the command in a real cluster. These are the cases that it does not have.
const cluster = (kubectl: Partial<Record<keyof Kubectl, unknown>>, settings = {}) =>
  new TestCluster({ run: async () => '', ...kubectl } as Kubectl, parseEnvironment({ ...dev, ...settings }), []);

test('a cluster that refuses every pod does not pass', async () => {
  const create = async (_: object, dryRun?: string) => {
    if (dryRun) throw new Error('refused', { cause: 'failed calling webhook' });
  };
  expect(await admission.run(cluster({ create }))).toMatchObject({
    verdict: 'failure',
    found: expect.stringContaining('a compliant pod is refused (failed calling webhook)'),
  });
});

test('rules that only warn are reported, and do not stop a pipeline', async () => {
  expect(await admission.run(cluster({}, { admission: { enforcement: 'warn' } }))).toMatchObject({
    verdict: 'warning',
  });
});

test.each([
  ['warning', 'false'],
  ['failure', 'true'],
])('Vault without a leader is a %s if initialized is %s', async (verdict, initialized) => {
  const get = async () => ({ items: [{ metadata: { labels: { 'vault-initialized': initialized } } }] });
  expect(await drain.run(cluster({ get }))).toMatchObject({ verdict });
});

test('a namespace of others is not deleted, whatever its labels are', async () => {
  const run = jest.fn(async (..._: string[]) => 'namespace/production\nnamespace/strongroom-verify-open\n');
  await cluster({ run }).cleanUp();
  expect(run.mock.lastCall!.filter((argument) => argument.startsWith('namespace/'))).toEqual([
    'namespace/strongroom-verify-open',
  ]);
});

test.each([
  ['ok', { expectedPods: 3, desiredHealthy: 2 }],
  ['failure', { expectedPods: 3, desiredHealthy: 1 }],
  ['failure', { expectedPods: 0, desiredHealthy: 2 }],
])('drain: %s for the budget %j', async (verdict, status) => {
  const leader = { metadata: { labels: { 'vault-active': 'true' } }, spec: { nodeName: 'a' } };
  const get = async (kind: string) => ({ items: [kind === 'pods' ? leader : { status }] });
  expect(await drain.run(cluster({ get }))).toMatchObject({ verdict });
});
