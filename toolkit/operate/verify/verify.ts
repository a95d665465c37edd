import { ok } from '../../../checks/compliance/finding';
import { hasCluster } from '../../../config/parts';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { logInToCluster } from '../../clients/kubectl';
import type { Result } from '../doctor/check';
import { type CheckOptions, printResults, runCheck } from '../doctor/doctor';
import { admission } from './checks/admission';
import { connections } from './checks/connections';
import { drain } from './checks/drain';
import { restore } from './checks/restore';
import { shell } from './checks/shell';
import { TestCluster } from './test-cluster';

/** Tries in the cluster what its protections must refuse and allow. Deletes its pods and namespaces afterwards. */
export async function verify(name: string, options: CheckOptions): Promise<void> {
  const { environment, stacks } = synthesizeOne(name);
  if (!hasCluster(environment)) {
    const why = 'The tests run in a cluster.';
    return printResults([{ check: 'cluster', why, ...ok('skipped: the environment has no cluster') }], options);
  }
  const context = { environment, stacks, variables: process.env, now: new Date() };
  const checks = [
    drain,
    ...(environment.admission.enforcement === 'off' ? [] : [admission]),
    connections,
    ...(environment.backup ? [restore] : []),
    ...(environment.runtimeSecurity ? [shell] : []),
  ];
  const cluster = new TestCluster(await logInToCluster(ambient(environment)), environment, stacks);
  // An interrupted run leaves objects behind.
  await cluster.cleanUp();
  const results: Result[] = [];
  for (const check of checks) {
    console.error(`Verifying ${name}: ${check.id}`);
    results.push(await runCheck({ ...check, run: () => check.run(cluster) }, context, 900));
  }
  printResults(results, options);
  console.error('Deleting the test pods');
  await cluster.cleanUp();
}
