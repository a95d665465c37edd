import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { synthesizeAll } from '../../all-stacks';
import { deployedMonitoring } from './deployed';
import { metricsIn } from './metric-names';

test('a query has metrics, functions, labels and keywords', () => {
  const query =
    'sum by (pod) (rate(vault_audit{a="b_c"}[5m])) > 0 or vector(0) and on (pod) vault_core_active == 1 * time()';
  expect(metricsIn(query)).toEqual(['vault_audit', 'vault_core_active']);
});

const folder = join(__dirname, 'exported');
const exported = new Set(
  readdirSync(folder).flatMap((file) => readFileSync(join(folder, file), 'utf8').trim().split('\n').slice(1)),
);

test.each(['dev', 'prod'])(
  'in %s, every query of alerts and dashboards has metrics that the deployed programs export',
  (name) => {
    const stack = synthesizeAll().stacks.find((one) => one.name === `${name}-monitoring`)!;
    const { groups, dashboards, clusterMetrics } = deployedMonitoring(stack);
    const queries = [
      ...groups.flatMap(({ rules }) => rules.map(({ expr }) => expr)),
      ...dashboards.flatMap(({ panels }) =>
        panels.flatMap((panel: { targets: { expr: string }[] }) => panel.targets.map(({ expr }) => expr)),
      ),
    ];
    expect(queries.length).toBeGreaterThan(30);
    const metrics = [...new Set(queries.flatMap(metricsIn))];
    expect(metrics.filter((metric) => !exported.has(metric))).toEqual([]);
    const allowed = new RegExp(`^(${clusterMetrics.join('|')})$`);
    expect(metrics.filter((metric) => metric.startsWith('kube_') && !allowed.test(metric))).toEqual([]);
  },
);

test('no rule selects another namespace than its own, which the operator would replace', () => {
  const deployed = deployedMonitoring(synthesizeAll().stacks.find(({ name }) => name === 'prod-monitoring')!);
  const blind = deployed.prometheusRules
    .filter(({ namespace }) => namespace !== deployed.namespace)
    .flatMap(({ namespace, groups }) =>
      groups
        .flatMap(({ rules }) => rules)
        .filter(({ expr }) => new RegExp(`\\bnamespace="(?!${namespace}")`).test(expr)),
    );
  expect(blind.map(({ alert }) => alert)).toEqual([]);
});
