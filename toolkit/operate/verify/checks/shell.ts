import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { stackName } from '../../../../constructs/monitoring/names';
import { shellTest } from '../../../../constructs/runtime-security/rules';
import { platform } from '../../../../stacks/names';
import type { Kubectl } from '../../../clients/kubectl';
import { poll } from '../../../poll';
import type { SecurityTest } from '../test-cluster';

export const shell: SecurityTest = {
  id: 'shell',
  why: 'If nobody is told about a shell in a container, an attacker can work unnoticed.',
  run: async (cluster) => {
    const { kubectl, environment } = cluster;
    const marker = `verify-${Date.now()}`;
    // Falco needs a moment to learn about a new container.
    const command = ['sh', '-c', `while sleep 10; do /bin/sh -c ': ${marker}'; done`];
    await cluster.startPod(await cluster.createNamespace('shell'), 'shell', { command, tty: true, stdin: true });
    const logs = [
      'logs',
      '-n',
      platform.falcoNamespace,
      '-l',
      'app.kubernetes.io/name=falco',
      '--since=5m',
      '--tail=-1',
    ];
    const reported = async () => {
      if (!(await kubectl.run(...logs)).includes(marker)) return 'Falco did not report a shell';
      if (environment.monitoring && !(await hasAlert(kubectl)))
        return 'Falco reported a shell, but Alertmanager has no alert';
      return {};
    };
    const outcome = await poll(reported, 120, 5);
    if (typeof outcome === 'string')
      return failure(
        outcome,
        `see kubectl -n ${platform.falcoNamespace} get pods, and docs/operation/runtime-security.md`,
      );
    if (environment.monitoring === false || !environment.monitoring.routes.warning) {
      return warning('Falco reported a shell, but nobody gets the alert', 'set monitoring.routes.warning');
    }
    return ok('Falco reported a shell, and Alertmanager has the alert');
  },
};

async function hasAlert(kubectl: Kubectl): Promise<boolean> {
  const { port, stop } = await kubectl.portForward(platform.monitoringNamespace, `alertmanager-${stackName}-0`, 9093);
  try {
    const answer = await fetch(`http://127.0.0.1:${port}/api/v2/alerts?silenced=false`, {
      signal: AbortSignal.timeout(10_000),
    });
    const alerts = (await answer.json()) as readonly { readonly labels: { readonly rule_name?: string } }[];
    return alerts.some(({ labels }) => labels.rule_name === shellTest.rule);
  } finally {
    await stop();
  }
}
