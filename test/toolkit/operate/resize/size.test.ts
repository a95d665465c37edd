import { podNames } from '../../../../constructs/vault-server/names';
import {
  type Claim,
  gibOf,
  nextMove,
  resizing,
  resizingLines,
  type StatefulSet,
} from '../../../../toolkit/operate/resize/size';

const template = (name: string, storage: string) => ({
  metadata: { name },
  spec: { resources: { requests: { storage } } },
});
const statefulSet = (replicas: number, data = '20Gi') =>
  ({
    spec: { replicas, volumeClaimTemplates: [template('data', data), template('audit', '20Gi')] },
  }) as unknown as StatefulSet;
const claims = (pods: number, requestedGiB = 20, actualGiB = requestedGiB) =>
  podNames(pods).map((pod) => ({ name: `data-${pod}`, pod, volume: 'data', requestedGiB, actualGiB }) as Claim);
const lines = (nodes: 3 | 5, dataGiB: number, live: StatefulSet, all: readonly Claim[]) => {
  const size = { nodes, dataGiB, auditGiB: 20 };
  return resizingLines(size, resizing(size, live, all));
};

test('the same size and more nodes need nothing', () => {
  expect([lines(3, 20, statefulSet(3), claims(3)), lines(5, 20, statefulSet(3), claims(3))]).toEqual([[], []]);
});

test('the last pod leaves first, and only the volumes of those that stay grow', () => {
  expect(lines(3, 30, statefulSet(5), claims(5))).toEqual([
    'remove vault-4 from the Raft cluster, and delete its data volume',
    'remove vault-3 from the Raft cluster, and delete its data volume',
    ...podNames(3).map((pod) => `grow data-${pod} from 20 to 30 GiB`),
    'give the StatefulSet the new sizes, without a restart',
  ]);
});

test('the volumes of pods that Terraform alone has removed go before new pods could use them', () => {
  expect(lines(5, 20, statefulSet(3), claims(4))).toEqual(['remove what is left of vault-3']);
});

test('a volume that was asked to grow, and has not, is not done', () => {
  expect(lines(3, 30, statefulSet(3, '30Gi'), claims(1, 30, 20))).toEqual(['grow data-vault-0 from 20 to 30 GiB']);
});

test('a volume cannot shrink', () => {
  expect(() => lines(3, 10, statefulSet(3), claims(3))).toThrow(
    'vault.dataGiB: 10 is less than the 20 GiB of data-vault-0, and a volume cannot shrink. Use 20 or more.',
  );
});

test('Kubernetes writes 1024Gi as 1Ti', () => {
  expect(['1Ti', '20Gi', '512Mi', '1073741824'].map(gibOf)).toEqual([1024, 20, 0.5, 1]);
  expect(lines(3, 1024, statefulSet(3, '1Ti'), claims(3, 1024))).toEqual([]);
});

test.each([
  ['abc', 'abc', undefined],
  ['aab', 'abc', { pod: 'vault-1', zone: 'c' }],
  ['cbc', 'abc', { pod: 'vault-2', zone: 'a' }],
  ['aba', 'ab', undefined],
  ['bbb', 'ab', { pod: 'vault-2', zone: 'a' }],
  ['abd', 'abcd', undefined],
])('pods in the zones %s of %s need the move %j', (ofPods, all, move) => {
  expect(nextMove([...ofPods], [...all])).toEqual(move);
});
