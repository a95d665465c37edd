import { runProgram } from '../../../synth/run-program';
import { deployAndCheck } from '../in-region';
import { tryConnections } from '../region/connections';
import { Logins } from '../region/logins';
import { planAgain } from '../region/plan-again';
import { blockAuditUpload, problems } from './alerts';
import { backups } from './backups';
import { compliance } from './compliance';
import { dashboards } from './dashboards';
import { healthy } from './healthy';
import { Monitoring } from './monitoring';
import { securityTests } from './security-tests';
import { workflows } from './workflows';

/** The platform around Vault, with the settings of settings.ts. */
runProgram(() =>
  deployAndCheck('platform', (run, results) => {
    const monitoring = new Monitoring(run);
    // During the deployment. Otherwise, the first deliveries would fail, and raise an alert.
    monitoring.createReceivers().catch(({ message }) => results.failures.push(message));
    return [
      results.phase('Plan again', () => planAgain(run, results, new Logins(run)), 2),
      results.phase('Healthy', () => healthy(run, results, monitoring)),
      results.check('the network policies of all namespaces allow these connections, and no others like them', () =>
        tryConnections(run.region, run.stacks),
      ),
      results.phase('Workflows', () => workflows(run, results)),
      results.phase('Security tests', () => securityTests(run, results)),
      results.check('an audit log can no longer be uploaded', () => blockAuditUpload(run)),
      results.phase('Backups', () => backups(run, results)),
      results.phase('Compliance', () => compliance(run, results)),
      results.phase('Alerts', () => problems(run, results, monitoring)),
      results.check('every query of the dashboards has data in Prometheus', () => dashboards(monitoring, 'dashboards')),
    ];
  }),
);
