import { severities } from '../../../constructs/monitoring/alert';
import { type AlertRoutes, alertmanagerConfig } from '../../../constructs/monitoring/alert-routes';
import { prod } from '../../../environments/prod';
import { runTool, testWithPrometheus } from './promtool';

const config = alertmanagerConfig(prod.monitoring.routes);

for (const [severity, receiver] of [
  ['critical', 'critical'],
  ['warning', 'warning'],
  ['heartbeat', 'heartbeat'],
  ['unknown', 'nobody'],
])
  testWithPrometheus(`an alert that is ${severity} goes to ${receiver}`, async () => {
    const args = ['config', 'routes', 'test', '--config.file=config.json', `severity=${severity}`];
    expect((await runTool('amtool', args, { 'config.json': config })).trim()).toBe(receiver);
  });

testWithPrometheus('Alertmanager accepts the routes of every environment, also without receivers', async () => {
  const routes: readonly AlertRoutes[] = [{}, { warning: { slack: 'alerts' } }, prod.monitoring.routes];
  for (const one of routes) {
    const output = await runTool('amtool', ['check-config', 'config.json'], {
      'config.json': alertmanagerConfig(one),
    });
    expect(output).toContain('SUCCESS');
  }
});

test('critical alerts go to Slack and by email, and secrets come from files', () => {
  const receivers = config.receivers.filter(({ name }) => name !== 'nobody');
  expect(receivers.map(({ name }) => name)).toEqual(severities);
  expect(receivers[0]).toMatchObject({
    slack_configs: [{ channel: '#security-alerts', api_url_file: '/etc/alertmanager/receivers/slack-security-alerts' }],
    email_configs: [{ to: 'oncall@strongroom.example' }],
  });
  expect(JSON.stringify(config)).not.toMatch(/"(api_url|password|smtp_auth_password|routing_key)"/);
});
