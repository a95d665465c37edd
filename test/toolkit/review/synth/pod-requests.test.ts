import { podRequests } from '../../../../toolkit/review/synth/pod-requests';
import { resource, stackOf } from '../../../checks/guardrails/findings';

const requests = (values: string) => podRequests(stackOf(resource('helm_release', { values: [values] })));

test('requests of all containers count, for each of their pods', () => {
  const sized = 'resources: { requests: { cpu: 20m, memory: 512Mi }, limits: { memory: 8Gi } }';
  expect(requests(sized)).toEqual({ cores: 0.02, memoryGiB: 0.5 });
  expect(requests(`{ replicaCount: 2, ${sized}, webhook: { replicaCount: 3, ${sized} } }`).memoryGiB).toBe(2.5);
  expect(requests(`{ replicas: 3, controllerManager: { ${sized} }, audit: { ${sized} } }`).memoryGiB).toBe(2);
  expect(requests(`server: { ha: { replicas: 5 }, ${sized}, extraContainers: [{ ${sized} }] }`).memoryGiB).toBe(5);
  expect(requests(`resources: [{ spec: { replicas: 4, containers: [{ ${sized} }] } }]`).memoryGiB).toBe(2);
  expect(
    requests(`{ server: { replicas: 4, ${sized} }, off: { replicas: 0, ${sized} }, job: { ${sized} } }`).memoryGiB,
  ).toBe(2.5);
  expect(requests('resources: { requests: { storage: 20Gi } }')).toEqual({ cores: 0, memoryGiB: 0 });
});

test("an environment's own values can have decimal units", () => {
  const values = ['resources: { requests: { cpu: 0.5, memory: 500M } }'];
  expect(podRequests(stackOf(resource('helm_release', { values })))).toEqual({ cores: 0.5, memoryGiB: 5e8 / 2 ** 30 });
});
