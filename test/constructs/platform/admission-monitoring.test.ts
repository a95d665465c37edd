import { admissionAlerts } from '../../../constructs/platform/admission-monitoring';
import { checkAlerts, testWithPrometheus } from '../monitoring/promtool';

const own = 'namespace="gatekeeper-system"';
const webhook = `up{${own},pod="gatekeeper-controller-manager-1"}`;
const audit = `gatekeeper_audit_last_run_time{${own}}`;
const refusals = `gatekeeper_validation_request_count_total{${own},admission_status="deny"}`;
const violations = `gatekeeper_violations{${own},enforcement_action="deny"}`;
const bucket = (le: string) => `gatekeeper_validation_request_duration_seconds_bucket{${own},le="${le}"}`;

const healthy = {
  [webhook]: '1x60',
  // Seconds since the beginning of the test.
  [audit]: '0+60x60',
  // One request a minute, which a person has sent.
  [refusals]: '0+1x60',
  [violations]: '0x60',
  [bucket('1')]: '0+60x60',
  [bucket('2')]: '0+60x60',
  [bucket('+Inf')]: '0+60x60',
};

testWithPrometheus('each problem of Gatekeeper raises its alert in time, and no other', async () => {
  await checkAlerts(admissionAlerts, healthy, [
    { alert: 'GatekeeperDown', minute: 15, changes: { [webhook]: '1x9 0x50' } },
    { alert: 'GatekeeperAuditStale', minute: 20, changes: { [audit]: '0+60x9 540x50' } },
    { alert: 'GatekeeperSlow', minute: 20, changes: { [bucket('1')]: '0+60x9 540x50' } },
    { alert: 'GatekeeperRefusals', minute: 13, changes: { [refusals]: '0x9 0+5x50' } },
    { alert: 'GatekeeperViolations', minute: 25, changes: { [violations]: '0x9 1x50' } },
  ]);
});
