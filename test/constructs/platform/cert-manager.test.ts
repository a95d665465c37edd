import { CertManager } from '../../../constructs/platform/cert-manager';
import { Template } from '../../template';
import { releaseValues } from './release-values';

const release = () =>
  Template.of((stack) => {
    new CertManager(stack, 'cert-manager', {
      chart: { chart: 'cert-manager', version: 'v1.21.1' },
      namespace: 'cert-manager',
    });
  }).resource('helm_release');

test('uninstalling cert-manager deletes no certificate', () => {
  expect(releaseValues(release()).crds).toEqual({ enabled: true, keep: true });
});

test('pods that do not work cannot block the drain of a node', () => {
  const { webhook, cainjector, podDisruptionBudget } = releaseValues(release());
  for (const budget of [podDisruptionBudget, webhook.podDisruptionBudget, cainjector.podDisruptionBudget]) {
    expect(budget).toEqual({ enabled: true, unhealthyPodEvictionPolicy: 'AlwaysAllow' });
  }
});

test('a release waits less than the 15 minutes that the provider’s token is valid', () => {
  expect(release()).toMatchObject({ wait: true, timeout: 400 });
});
