import { caller } from '../../../../cli/caller';
import { Kubectl } from '../../../../toolkit/clients/kubectl';
import { runSnapshotJob } from '../../../../toolkit/operate/roll/roll';
import { fakeKubectl, kubeConfig, kubectlCalls } from '../../../cli/fake-kubectl';

const job = (type: string, message?: string) => ({ status: { conditions: [{ type, status: 'True', message }] } });

const logged: string[] = [];

async function run(...states: readonly object[]) {
  fakeKubectl({
    'config view': kubeConfig('https://cluster.example'),
    '-n vault create job': 'job.batch/created',
    'get -n vault job': states,
  });
  const kubectl = await Kubectl.of(caller().identity, 'strongroom-prod', 'https://cluster.example');
  return runSnapshotJob(kubectl, (line) => logged.push(line), 0);
}

test('runs the scheduled snapshot job now', async () => {
  const name = await run({ status: {} }, job('SuccessCriteriaMet'), job('Complete'));
  expect(name).toMatch(/^vault-snapshot-before-roll-\d{14}$/);
  expect(kubectlCalls()).toContain(`-n vault create job ${name} --from=cronjob/vault-snapshot`);
});

test('logs the name of the job at once, and its status while it runs', async () => {
  logged.length = 0;
  const name = await run({ status: { active: 1, ready: 0 } }, job('Complete'));
  expect(logged).toEqual([
    `Taking a snapshot: waiting for job ${name}`,
    `Waiting for job ${name}: 1 active pods, 0 ready`,
  ]);
});

test('fails if the job fails', async () => {
  await expect(run({}, job('Failed', 'Job has reached the specified backoff limit'))).rejects.toThrow(
    /^Nothing was restarted: the snapshot job \S+ failed: Job has reached the specified backoff limit\.$/,
  );
});
