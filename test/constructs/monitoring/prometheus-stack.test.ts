import { PrometheusStack } from '../../../constructs/monitoring/prometheus-stack';
import { platform } from '../../../stacks/names';
import { synthesizeAll } from '../../all-stacks';
import { Template } from '../../template';
import { deployedMonitoring } from './deployed';

const { prometheus } = deployedMonitoring(synthesizeAll().stacks.find(({ name }) => name === 'prod-monitoring')!);

test('tenants cannot set the namespace of their metrics', () => {
  expect(prometheus.enforcedNamespaceLabel).toBe('namespace');
  // The metrics of kube-state-metrics have the namespace of what they are about.
  expect(prometheus.excludedFromEnforcement.map(({ resource }) => resource)).toContain('servicemonitors');
  expect(
    prometheus.excludedFromEnforcement.filter(({ namespace }) => namespace !== platform.monitoringNamespace),
  ).toEqual([]);
});

test('without Grafana, nothing refers to it', () => {
  const chart = { chart: 'kube-prometheus-stack', version: '1.2.3' };
  const values = (grafana: boolean) => {
    const template = Template.of((stack) => {
      new PrometheusStack(stack, 'it', {
        chart,
        blackboxChart: chart,
        namespace: 'monitoring',
        storageClass: 'encrypted',
        storageGiB: 20,
        memoryMiB: 1024,
        grafana,
        routes: {},
      });
    });
    return String(template.resources('helm_release').flatMap((release) => release['values']));
  };
  expect(values(true)).toMatch(/monitoring-grafana/);
  expect(values(false).match(/.*grafana.*\n.*/gi)).toEqual(['grafana:\n  enabled: false']);
});
