import type { Alert } from '../monitoring/alert';
import { complianceJobName } from './compliance-job';
import { rotationJobName } from './rotation-job';

/** PromQL: the last run of a daily job has failed, or none has passed for more than a day. */
function hasNotPassed(job: string): string {
  const passed = `(kube_cronjob_status_last_successful_time${job} or kube_cronjob_created${job})`;
  return `kube_cronjob_status_last_schedule_time${job} > ${passed} or time() - ${passed} > 25 * 3600`;
}

/** Problems of the rotation job. @param namespace Namespace of Vault. */
export function rotationAlerts(namespace: string) {
  const job = `{namespace="${namespace}",cronjob="${rotationJobName}"}`;
  return [
    {
      name: 'SecretRotationMissed',
      severity: 'critical',
      query: `${hasNotPassed(job)} or absent(kube_cronjob_created${job})`,
      // Longer than the job can run.
      for: '15m',
      problem: 'The job that rotates secrets has failed, has not run for a day, or does not exist.',
      fix: 'Follow [When a nightly job fails](operation/monitoring.md#when-a-nightly-job-fails).',
    },
  ] satisfies readonly Alert[];
}

/** Problems that the compliance job reports, or has itself. @param namespace Namespace of Vault. */
export function complianceAlerts(namespace: string) {
  const job = `{namespace="${namespace}",cronjob="${complianceJobName}"}`;
  return [
    {
      name: 'ComplianceFailed',
      severity: 'warning',
      query: hasNotPassed(job),
      // Longer than the job can run.
      for: '15m',
      problem:
        'Vault differs from the program, a secret is overdue or damaged, an authority must be replaced, or the daily check did not run.',
      fix: 'Follow [When a nightly job fails](operation/monitoring.md#when-a-nightly-job-fails).',
    },
  ] satisfies readonly Alert[];
}
