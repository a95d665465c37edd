import { ListenerCertificate } from '../../../constructs/vault-server/listener-certificate';
import { listenerNames } from '../../../constructs/vault-server/names';
import { Template } from '../../template';
import { releaseValues } from '../platform/release-values';

const hostname = 'vault.example.org';
const template = Template.of((stack) => {
  new ListenerCertificate(stack, 'certificate', {
    namespace: 'vault',
    clusterName: 'strongroom-test',
    nodes: 3,
    hostname,
  });
});
const resources: readonly { kind: string; metadata: { name: string }; spec: Record<string, unknown> }[] = releaseValues(
  template.resource('helm_release'),
).resources;
const find = (kind: string, name: string) =>
  resources.find((one) => one.kind === kind && one.metadata.name === name)?.spec;

test('cert-manager creates every private key, so none passes through Terraform', () => {
  expect(template.types()).toEqual(['helm_release']);
});

test('only Vault’s namespace can get certificates from the CA', () => {
  expect(resources.map(({ kind }) => kind)).not.toContain('ClusterIssuer');
});

test('a self-signed CA signs the listener’s certificate', () => {
  expect(find('Certificate', 'vault-server')).toMatchObject({ issuerRef: { name: 'vault-ca', kind: 'Issuer' } });
  expect(find('Issuer', 'vault-ca')).toEqual({ ca: { secretName: find('Certificate', 'vault-ca')?.['secretName'] } });
  expect(find('Certificate', 'vault-ca')).toMatchObject({ isCA: true, issuerRef: { name: 'vault-root' } });
  expect(find('Issuer', 'vault-root')).toEqual({ selfSigned: {} });
});

test('the certificate has every name of Vault, and a new key at each renewal', () => {
  expect(find('Certificate', 'vault-server')).toMatchObject({
    ...listenerNames('vault', 3, hostname),
    privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Always' },
  });
});

test('the CA keeps its key, so that its next certificate verifies existing ones', () => {
  expect(find('Certificate', 'vault-ca')).toMatchObject({ privateKey: { rotationPolicy: 'Never' } });
});
