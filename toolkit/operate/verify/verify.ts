import { ok } from '../../../checks/compliance/finding';
import { hasCluster } from '../../../config/parts';
import { logInToCluster } from '../../clients/kubectl';
import type { EnvironmentContext } from '../../context';
import type { CheckReport, Result } from '../doctor/check';
import { runCheck } from '../doctor/doctor';
import { admission } from './checks/admission';
import { connections } from './checks/connections';
import { drain } from './checks/drain';
import { restore } from './checks/restore';
import { shell } from './checks/shell';
import { TestCluster } from './test-cluster';

export interface VerifyResult extends CheckReport {
  /** Why test objects are left in the cluster. The next run deletes them. @default - all are deleted */
  readonly cleanUpError?: Error;
}

/** Tries in the cluster what its protections must refuse and allow. Deletes its pods and namespaces afterwards. */
export async function verify(context: EnvironmentContext): Promise<VerifyResult> {
  const { environment, stacks, io } = context;
  if (!hasCluster(environment)) {
    const why = 'The tests run in a cluster.';
    return { results: [{ check: 'cluster', why, ...ok('skipped: the environment has no cluster') }] };
  }
  const now = new Date();
  const checks = [
    drain,
    ...(environment.admission.enforcement === 'off' ? [] : [admission]),
    connections,
    ...(environment.backup ? [restore] : []),
    ...(environment.runtimeSecurity ? [shell] : []),
  ];
  const cluster = new TestCluster(await logInToCluster(context), environment, stacks);
  // An interrupted run leaves objects behind.
  await cluster.cleanUp();
  const results: Result[] = [];
  for (const check of checks) {
    io.info(`Verifying ${environment.name}: ${check.id}`);
    results.push(await runCheck({ ...check, run: () => check.run(cluster) }, { ...context, now }, 900));
  }
  io.info('Deleting the test pods');
  return cluster.cleanUp().then(
    () => ({ results }),
    (cleanUpError: Error) => ({ results, cleanUpError }),
  );
}
