import { runtimeAlerts } from '../../../constructs/runtime-security/alerts';
import { checkAlerts, testWithPrometheus } from '../monitoring/promtool';

const matches = (rule: string, priority: number) =>
  `falcosecurity_falco_rules_matches_total{namespace="falco",pod="falco-a",rule_name="${rule}",priority="${priority}"}`;
const up = 'up{namespace="falco",pod="falco-a"}';
const drops = 'falcosecurity_scap_n_drops_total{namespace="falco",pod="falco-a"}';

testWithPrometheus('the first match of a rule raises an alert, and so do a missing Falco and lost events', async () => {
  const healthy = {
    'kube_node_info{namespace="monitoring",node="a"}': '1x60',
    [up]: '1x60',
    [drops]: '0x60',
    [matches('Contact K8S API Server From Container', 5)]: '0+1x60',
    [matches('Shell in Vault', 4)]: '3x60',
  };
  await checkAlerts(runtimeAlerts('falco', 'monitoring'), healthy, [
    { alert: 'FalcoCritical', minute: 10, changes: { [matches('Unknown program in Vault', 2)]: '_x10 1x50' } },
    { alert: 'FalcoWarning', minute: 10, changes: { [matches('Shell in Vault', 4)]: '3x9 4x50' } },
    { alert: 'FalcoMissing', minute: 15, changes: { [up]: '1x9 0x50' } },
    { alert: 'FalcoDropsEvents', minute: 23, changes: { [drops]: '0x9 0+120x50' } },
  ]);
});
