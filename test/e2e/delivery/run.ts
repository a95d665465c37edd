import { runProgram } from '../../../synth/run-program';
import { deployAndCheck } from '../in-region';
import { Monitoring } from '../platform/monitoring';
import { tryConnections } from '../region/connections';
import { Logins } from '../region/logins';
import { planAgain } from '../region/plan-again';
import { scans } from '../region/scans';
import { access } from './access';
import { alerts, deliverReceivers } from './alerts';
import { Applications } from './applications';
import { changes } from './changes';
import { firstSync, gitops } from './gitops';
import { recovery } from './recovery';

/** The applications of the tenants get their secrets, with the settings of settings.ts. */
runProgram(() =>
  deployAndCheck('delivery', (run, results) => {
    const apps = new Applications(run);
    const monitoring = new Monitoring(run);
    return [
      firstSync(apps, results),
      results.phase('Plan again', () => planAgain(run, results, new Logins(run)), 2),
      results.check(
        "the network policies of the operators' namespaces allow these connections, and no others like them",
        () => tryConnections(run.region, run.stacks),
      ),
      results.check('delivery: each application has the values of its own secrets', async () => {
        if (run.environment.gitops) await deliverReceivers(apps, monitoring);
        await apps.start();
        return apps.all.join(', ');
      }),
      results.phase('Access', () => [...access(apps, results), ...gitops(apps, results)]),
      results.phase('Alerts', () => alerts(apps, results, monitoring)),
      results.phase('Changes', () => changes(apps, results)),
      results.phase('Recovery', () => recovery(apps, results)),
      results.phase('Scans', () => scans(run, results)),
    ];
  }),
);
