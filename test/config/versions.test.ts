import { charts, images, knownProblem, kubernetes, kubernetesVersions, supportWarning } from '../../config/versions';

const release = kubernetes['1.35'];
const withAddOn = (addOn: string, version: string) => ({ ...release, addOns: { ...release.addOns, [addOn]: version } });

test.each(kubernetesVersions)('the versions for Kubernetes %s have no known problem', (version) => {
  expect(knownProblem(version, kubernetes[version])).toBeUndefined();
});

test('known problems have a sentence', () => {
  expect(knownProblem('1.35', withAddOn('vpc-cni', 'v1.21.0-eksbuild.4'))).toContain('Use 1.21.1 or later.');
  expect(knownProblem('1.35', withAddOn('vpc-cni', 'v1.21.1-eksbuild.1'))).toBeUndefined();
  expect(knownProblem('1.36', release)).toContain('kube-proxy v1.35.3-eksbuild.21 is for another Kubernetes version.');
  expect(knownProblem('1.35', { ...release, nodeImage: kubernetes['1.36'].nodeImage })).toContain(
    'is for another Kubernetes version.',
  );
});

test('every version is exact', () => {
  const releases = Object.values(kubernetes);
  const addOns = releases.flatMap((one) => Object.values(one.addOns));
  for (const { nodeImage } of releases) expect(nodeImage).toMatch(/^\d+\.\d+\.\d+-\d{8}$/);
  const versions = [
    ...addOns,
    ...Object.values(charts).map(({ version }) => version),
    ...Object.values(images).map(({ tag }) => tag),
  ];
  for (const version of versions) expect(version).toMatch(/^v?\d+\.\d+\.\d+/);
});

test('a warning comes 90 days before AWS upgrades the cluster by itself', () => {
  const end = Date.parse(kubernetes['1.35'].standardSupportEnds!);
  const warning = (days: number) => supportWarning('1.35', new Date(end - days * 86_400_000));
  expect(warning(90)).toBeUndefined();
  expect(warning(89)).toMatch(/^AWS supports Kubernetes 1.35 until 2027-03-27, .* Raise cluster.kubernetesVersion/);
  expect(warning(-5)).toBeDefined();
  expect(supportWarning('1.36', new Date(end))).toBeUndefined();
});

test.each([
  ['Argo CD', '3.4.10', charts.argoCd.images['global.image'].tag],
  ['the Vault Secrets Operator', '1.5.0', charts.vaultSecretsOperator.images['controller.manager.image'].tag],
  ['the chart of the Vault Secrets Operator', '1.5.0', charts.vaultSecretsOperator.version],
])('%s has the security fixes of %s', (_, fixed, pinned) => {
  expect(pinned.replace(/^v/, '').localeCompare(fixed, 'en', { numeric: true })).toBeGreaterThanOrEqual(0);
});
