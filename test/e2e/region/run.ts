import type { ListrTask } from 'listr2';
import { runProgram } from '../../../synth/run-program';
import { accessMatrix } from '../access-matrix';
import { auditFromHere, auditSoFar } from '../audit';
import { deployAndCheck } from '../in-region';
import type { Results } from '../results';
import { secretOperations } from '../secret-operations';
import { clusterAccess } from './cluster-access';
import { disasterRecovery, restoreIntoEmptyNodes } from './disaster-recovery';
import { ecommerce } from './ecommerce';
import { gitops } from './gitops';
import { kgc } from './kgc';
import { Logins } from './logins';
import { nodes } from './nodes';
import { people } from './people';
import { pipelines } from './pipelines';
import { planAgain } from './plan-again';
import type { RegionRun } from './region-run';
import { reviewedGrant } from './reviewed-grant';
import { runbooks } from './runbooks';
import { scans } from './scans';
import { smartDairy } from './smart-dairy';
import { smartDairyKeys } from './smart-dairy-keys';
import { snapshots } from './snapshots';
import { trial } from './trial';
import { cronJobs, workloads } from './workloads';

runProgram(() => deployAndCheck('region', checks));

/** Vault, its tenants and its pods. */
function checks(run: RegionRun, results: Results): ListrTask[] {
  const logins = new Logins(run);
  return [
    results.phase('Plan again', () => planAgain(run, results, logins), 2),
    cronJobs(run, results),
    results.phase('Access', () => [
      accessMatrix(run, results),
      auditFromHere(run, results),
      ...clusterAccess(run, results),
      ...pipelines(results, logins),
      ...people(run, results, logins),
    ]),
    results.phase('Tenants', () => [
      ...secretOperations(run, results),
      ...kgc(run, results, logins),
      ...ecommerce(run, results, logins),
      ...gitops(results, logins),
      ...smartDairy(run, results, logins),
      ...smartDairyKeys(run, results, logins),
      ...trial(run, results),
      auditSoFar(run, results),
    ]),
    results.phase('Pods', () => [
      ...snapshots(run, results),
      ...workloads(run, results),
      ...runbooks(run, results),
      ...nodes(run, results),
      ...disasterRecovery(run, results),
    ]),
    results.phase('Reviewed change', () => reviewedGrant(run, results, logins)),
    results.phase('Scans', () => scans(run, results)),
    restoreIntoEmptyNodes(run, results),
  ];
}
