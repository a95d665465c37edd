import { planRestart, rollingRestart } from '../../../../toolkit/operate/roll/rolling-restart';
import { SimulatedCluster } from './simulated-cluster';

let cluster: SimulatedCluster;
beforeEach(() => {
  cluster = new SimulatedCluster();
});
afterEach(() => cluster.stop());

const restart = (takeSnapshot = async () => {}) =>
  rollingRestart({
    nodes: cluster.nodes,
    version: cluster.version,
    takeSnapshot: async () => {
      cluster.done.push('snapshot');
      await takeSnapshot();
    },
    log: () => {},
    timeoutSeconds: 1,
  });

test('takes a snapshot, restarts the standbys, and then the leader after its step-down', async () => {
  expect(await restart()).toEqual(['vault-1', 'vault-2', 'vault-0']);
  expect(cluster.done).toEqual([
    'snapshot',
    'restart vault-1',
    'restart vault-2',
    'step-down vault-0',
    'restart vault-0',
  ]);
});

test('restarts the leader last in a cluster of five nodes', async () => {
  await cluster.stop();
  cluster = new SimulatedCluster(5);
  cluster.leader = 'vault-3';
  await restart();
  expect(cluster.done.slice(-2)).toEqual(['step-down vault-3', 'restart vault-3']);
  expect(cluster.done).toHaveLength(7);
});

test('if another node becomes the leader during the restart, that node is the last', async () => {
  cluster.afterRestart = () => {
    if (cluster.done.includes('restart vault-1')) cluster.leader = 'vault-2';
    cluster.afterRestart = () => {};
  };
  await restart();
  expect(cluster.done).toEqual([
    'snapshot',
    'restart vault-1',
    'restart vault-0',
    'step-down vault-2',
    'restart vault-2',
  ]);
});

test('after an interruption it restarts only the remaining nodes; if there are none, it does nothing', async () => {
  cluster.state('vault-1').current = true;
  expect(await restart()).toEqual(['vault-2', 'vault-0']);
  const before = cluster.done.length;
  expect(await restart()).toEqual([]);
  expect(cluster.done).toHaveLength(before);
});

test('if only the leader remains, it steps down before its restart', async () => {
  for (const name of ['vault-1', 'vault-2']) cluster.state(name).current = true;
  await restart();
  expect(cluster.done).toEqual(['snapshot', 'step-down vault-0', 'restart vault-0']);
});

test.each<[string, () => void]>([
  ['vault-2 does not answer', () => Object.assign(cluster.state('vault-2'), { silent: true })],
  ['vault-2 is sealed', () => Object.assign(cluster.state('vault-2'), { sealed: true })],
  ['the cluster has no leader', () => Object.assign(cluster, { leader: 'none' })],
  ['autopilot reports that vault-1 is unhealthy', () => Object.assign(cluster.state('vault-1'), { healthy: false })],
  ['vault-1 is not a voter', () => Object.assign(cluster.state('vault-1'), { voter: false })],
  ['the failure tolerance is 0', () => Object.assign(cluster, { failureTolerance: 0 })],
])('restarts nothing if %s', async (reason, fail) => {
  fail();
  await expect(restart()).rejects.toThrow(`Nothing was restarted: ${reason}`);
  const plan = planRestart({ nodes: cluster.nodes, version: cluster.version, log: () => {}, timeoutSeconds: 0 });
  await expect(plan).rejects.toThrow('Nothing was restarted');
  expect(cluster.done).toEqual([]);
});

test('waits for a standby that has fallen behind for a moment, and says so', async () => {
  cluster.state('vault-1').healthy = false;
  const lines: string[] = [];
  const log = (line: string) => {
    lines.push(line);
    cluster.state('vault-1').healthy = true;
  };
  const { pending } = await planRestart({ nodes: cluster.nodes, version: cluster.version, log });
  expect(pending).toHaveLength(3);
  expect(lines).toEqual(['Waiting up to 30 s, because autopilot reports that vault-1 is unhealthy']);
});

test.each(['2.0.5', '2.1.0', '10.0.0'])(
  'restarts nothing if a node runs Vault %s, which is newer than the deployed 2.0.4',
  async (newer) => {
    cluster.state('vault-2').version = newer;
    await expect(restart()).rejects.toThrow(`vault-2 runs Vault ${newer}, but 2.0.4 is deployed`);
    expect(cluster.done).toEqual([]);
  },
);

test('restarts nothing if the snapshot fails', async () => {
  const failing = async () => {
    throw new Error('the bucket is full');
  };
  await expect(restart(failing)).rejects.toThrow('the bucket is full');
  expect(cluster.done).toEqual(['snapshot']);
});

test.each<[string, object]>([
  ['vault-1 is sealed', { sealed: true }],
  ['vault-1 does not answer', { silent: true }],
  ['vault-1 is not a voter', { voter: false }],
  ['vault-1 is 40 Raft entries behind the leader', { index: 60 }],
])('stops if, after a restart, %s', async (reason, change) => {
  cluster.afterRestart = (state) => Object.assign(state, change);
  await expect(restart()).rejects.toThrow(`Stopped at vault-1: 1 s after its restart, ${reason}`);
  expect(cluster.done).toEqual(['snapshot', 'restart vault-1']);
});
