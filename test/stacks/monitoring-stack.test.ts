import { customResources } from '../../synth/custom-resources';
import { synthesizeAll } from '../all-stacks';
import { deployedMonitoring } from '../constructs/monitoring/deployed';

test('a monitor that needs a ConfigMap is in the only namespace where the operator watches them, and the CA is published there', () => {
  const stacks = synthesizeAll().stacks.filter(({ environment }) => environment.name === 'prod');
  const monitors = customResources(stacks).filter(
    ({ apiVersion, spec }) => apiVersion === 'monitoring.coreos.com/v1' && JSON.stringify(spec).includes('"configMap"'),
  );
  expect(monitors).toMatchObject([
    { metadata: { namespace: 'monitoring' }, spec: { namespaceSelector: { matchNames: ['vault'] } } },
  ]);
  const roles = stacks
    .flatMap((stack) => stack.resources('kubernetes_role_v1'))
    .map(({ config }) => config['metadata']);
  expect(roles).toContainEqual({ name: 'vault-ca-publisher', namespace: 'monitoring' });
});

test('the dashboards have the six panels of secret management', () => {
  const { dashboards } = deployedMonitoring(synthesizeAll().stacks.find(({ name }) => name === 'prod-monitoring')!);
  expect(dashboards.flatMap(({ panels }) => panels).map(({ title }) => title)).toEqual(
    expect.arrayContaining([
      'Vault sealed',
      'Auth leases',
      'Synced',
      'Sync errors',
      'Vault login request duration',
      'ExternalSecret status',
    ]),
  );
});
