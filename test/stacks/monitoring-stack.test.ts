import { customResources } from '../../synth/custom-resources';
import { synthesizeAll } from '../all-stacks';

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
