import { Duration } from '../../../constructs/vault/duration';
import { PkiIntermediate } from '../../../constructs/vault/engines/pki-intermediate';
import { Workload } from '../../../constructs/vault/workload';
import { rules } from '../../example/tenants/rules';
import { Template } from '../../template';
import { releaseValues } from '../platform/release-values';
import { shopRoot } from '../vault/engines/shop-root';

const delivered = (ttl: Duration, more: object = {}) =>
  Template.of((stack) => {
    const pki = new PkiIntermediate(stack, 'pki', {
      path: 'shop/pki-int',
      root: shopRoot(stack),
      generations: [{ name: 'int-a', commonName: 'Shop', ttl: Duration.days(365) }],
      default: 'int-a',
    });
    const payment = new Workload(stack, 'shop-payment', { namespace: 'shop', serviceAccount: 'payment' });
    const role = pki.role('payment', { usage: 'server', names: ['payment.example.org'], ttl });
    role.deliver(payment, { as: 'payment-tls', by: 'cert-manager', onChange: 'reloads-itself', ...more });
  });
const template = delivered(Duration.days(7));
const resources: readonly { kind: string; spec?: object; rules?: object }[] = releaseValues(
  template.resource('helm_release'),
).resources;
const find = (kind: string) => resources.find((resource) => resource.kind === kind);

test('cert-manager can have certificates signed, and do nothing else with the service account of the workload', () => {
  expect(rules(template, 'shop-payment-payment-tls')).toEqual({ 'shop/pki-int/sign/payment': ['update'] });
  expect(Object.keys(rules(template, 'shop-payment'))).toEqual(['auth/token/lookup-self', 'auth/token/renew-self']);
  const login = template
    .resources('vault_kubernetes_auth_backend_role')
    .find(({ role_name }) => role_name === 'shop-payment-payment-tls');
  expect(login).toMatchObject({
    bound_service_account_names: ['payment'],
    bound_service_account_namespaces: ['shop'],
    audience: 'vault://shop/payment-tls',
  });
  expect(find('Role')?.rules).toEqual([
    { apiGroups: [''], resources: ['serviceaccounts/token'], resourceNames: ['payment'], verbs: ['create'] },
  ]);
});

test('a certificate that cannot be delivered is refused', () => {
  expect(() => delivered(Duration.minutes(30))).toThrow('by: cert-manager needs a ttl of at least an hour.');
  expect(() => delivered(Duration.days(7), { fields: ['certificate'] })).toThrow(
    'fields: is not possible for a certificate',
  );
});

test('a certificate has the names, the lifetime and the kind of key of its role, and is replaced in time', () => {
  expect(find('Certificate')?.spec).toMatchObject({
    secretName: 'payment-tls',
    dnsNames: ['payment.example.org'],
    duration: '604800s',
    renewBefore: '86400s',
    privateKey: { algorithm: 'ECDSA', size: 256 },
  });
});
