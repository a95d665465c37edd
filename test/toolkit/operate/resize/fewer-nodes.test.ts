import { removeNodes } from '../../../../toolkit/operate/resize/fewer-nodes';
import { poll } from '../../../../toolkit/poll';
import { SimulatedCluster } from '../roll/simulated-cluster';

let cluster: SimulatedCluster;
beforeEach(() => {
  cluster = new SimulatedCluster(5);
});
afterEach(() => cluster.stop());

/** @param zones Of the first three pods. */
async function shrink(zones = 'abc', pods = 5, gone: readonly string[] = []) {
  const ofPods = [...zones];
  const { done } = cluster;
  const servers = {
    scaleTo: async (replicas: number) => void done.push(`scale ${replicas}`),
    discardVolumes: async (pod: string) => void done.push(`discard ${pod}`),
    zonesOf: async () => ({ ofPods, all: [...'abc'] }),
    move: async (pod: string, zone: string) => {
      done.push(`move ${pod} ${zone}`);
      ofPods[Number(pod.at(-1))] = zone;
      cluster.removed.delete(pod);
    },
    restartWithoutLog: async ({ name }: { name: string }) => {
      done.push(`repair ${name}`);
      cluster.marked.delete(name);
    },
    until: async <T extends object>(check: () => Promise<T | string>) => {
      let result = await poll(check, 0);
      while (String(result).endsWith('was restarted')) result = await poll(check, 0);
      if (typeof result === 'string') throw new Error(result);
      return result;
    },
  };
  await removeNodes({ servers, pods: cluster.nodes.slice(0, pods), gone, nodes: 3, log: () => {} });
  return done;
}

const removal = (ordinal: number) => [`remove vault-${ordinal}`, `scale ${ordinal}`, `discard vault-${ordinal}`];

test('each pod leaves the Raft cluster before it stops, and a leader steps down first', async () => {
  cluster.leader = 'vault-4';
  expect(await shrink()).toEqual(['step-down vault-4', ...removal(4), ...removal(3)]);
});

test('a pod moves to the empty zone while there is a spare voter', async () => {
  expect(await shrink('aab')).toEqual([...removal(4), 'remove vault-1', 'move vault-1 c', ...removal(3)]);
});

test('nothing is removed while a node is unhealthy', async () => {
  cluster.state('vault-1').healthy = false;
  await expect(shrink()).rejects.toThrow('vault-1 is unhealthy');
  expect(cluster.done).toEqual([]);
});

test('a second run continues after a pod has left', async () => {
  cluster.removed.add('vault-4');
  cluster.marked.add('vault-4');
  expect(await shrink()).toEqual([...removal(4).slice(1), ...removal(3)]);
});

test('voters whose pods are gone are removed', async () => {
  for (const pod of ['vault-3', 'vault-4']) cluster.state(pod).healthy = false;
  expect(await shrink('abc', 3, ['vault-3', 'vault-4'])).toEqual(
    ['vault-3', 'vault-4'].flatMap((pod) => [`remove ${pod}`, `discard ${pod}`]),
  );
});

test('a member that reports its removal is repaired before another one leaves', async () => {
  for (const pod of ['vault-1', 'vault-3']) cluster.marked.add(pod);
  expect(await shrink()).toEqual(['repair vault-1', 'repair vault-3', ...removal(4), ...removal(3)]);
});
