import { Duration } from '../../../../constructs/vault/duration';
import { AzureEngine, type AzureEngineProps } from '../../../../constructs/vault/engines/azure-engine';
import type { AzureServicePrincipalProps } from '../../../../constructs/vault/engines/azure-service-principal';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const subscriptionId = '11111111-2222-3333-4444-555555555555';
const group = `/subscriptions/${subscriptionId}/resourceGroups/shop-prod`;

const engine = (use: (engine: AzureEngine) => void = () => {}, props: Partial<AzureEngineProps> = {}) =>
  Template.of((stack) => {
    use(
      new AzureEngine(stack, 'azure', {
        path: 'shop/azure',
        subscriptionId,
        tenantId: '66666666-7777-8888-9999-000000000000',
        rootIsSeeded: true,
        ...props,
      }),
    );
  });

const blobs: AzureServicePrincipalProps = {
  roles: [
    {
      role: 'Storage Blob Data Contributor',
      scope: `${group}/providers/Microsoft.Storage/storageAccounts/shopblob`,
    },
  ],
  ttl: Duration.hours(1),
};

test('Terraform sends no credentials, and ignores those that the seed wrote', () => {
  const backend = engine().resource('vault_azure_secret_backend');
  expect(backend).toMatchObject({
    path: 'shop/azure',
    environment: 'AzurePublicCloud',
    max_lease_ttl_seconds: 14_400,
    lifecycle: { prevent_destroy: true, ignore_changes: ['client_id', 'client_secret'] },
  });
  expect(Object.keys(backend).filter((name) => name.startsWith('client_'))).toEqual([]);
});

test('a service principal exists as long as its lease, up to the maximum of the mount', () => {
  expect(engine((azure) => azure.servicePrincipal('blobs', blobs)).resource('vault_azure_secret_backend_role')).toEqual(
    {
      backend: 'shop/azure',
      role: 'blobs',
      azure_roles: [{ role_name: blobs.roles[0]!.role, scope: blobs.roles[0]!.scope }],
      ttl: '3600',
      max_ttl: '14400',
      depends_on: [expect.stringMatching(/^vault_azure_secret_backend\./)],
    },
  );
});

test('before the seed there are grants, but no roles, because Vault looks them up in Azure', () => {
  const template = engine(
    (azure) => azure.servicePrincipal('blobs', blobs).grantCredentials(new Principal(azure, 'app')),
    { rootIsSeeded: false },
  );
  expect(template.resources('vault_azure_secret_backend_role')).toEqual([]);
  expect(template.resource('vault_policy')['policy']).toBe(
    'path "shop/azure/creds/blobs" {\n  capabilities = ["read"]\n}\n',
  );
});

const role = (role: string, scope: string) => ({ ...blobs, roles: [{ role, scope }] });

test.each<[AzureServicePrincipalProps, string]>([
  [{ ...blobs, roles: [] }, 'roles: [] is too short'],
  [role('Owner', group), "roles.0.role: 'Owner' can assign itself any other role"],
  [role('user access administrator', group), 'can assign itself any other role'],
  [role('Reader', `/subscriptions/${subscriptionId}`), `Begin with ${group.replace('shop-prod', '<name>')}.`],
  [
    role('Reader', '/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/shop-prod'),
    'is not a resource group of',
  ],
  [role('Reader', '/resourceGroups/shop-prod'), "is not a resource group of this engine's subscription"],
  [{ ...blobs, maxTtl: Duration.minutes(30) }, 'ttl: 1 hour is longer than maxTtl, 30 minutes'],
  [{ ...blobs, maxTtl: Duration.hours(5) }, "maxTtl: 5 hours is longer than the maximum of 'shop/azure/', 4 hours"],
])(
  'a service principal with too many rights or too long a lifetime is refused, also before the seed (%#)',
  (props, message) => {
    for (const rootIsSeeded of [true, false]) {
      const make = () => engine((azure) => azure.servicePrincipal('blobs', props), { rootIsSeeded });
      expect(make).toThrow('stack/azure/blobs: ');
      expect(make).toThrow(message);
    }
  },
);

test('the name of a tenant instead of its ID is refused', () => {
  expect(() => engine(() => {}, { tenantId: 'shop.onmicrosoft.com' })).toThrow(
    "stack/azure: tenantId: 'shop.onmicrosoft.com' is not an Azure ID.",
  );
});

test('the ID of the subscription as tenant, and a placeholder after the seed, are refused', () => {
  expect(() => engine(() => {}, { tenantId: subscriptionId })).toThrow('tenantId: is the ID of the subscription too');
  const placeholder = '00000000-0000-0000-0000-000000000000';
  expect(() => engine(() => {}, { tenantId: placeholder })).toThrow('Give the real IDs first');
  expect(() => engine(() => {}, { tenantId: placeholder, rootIsSeeded: false })).not.toThrow();
});

test('a name or a path with a wildcard is refused', () => {
  expect(() => engine((azure) => azure.servicePrincipal('*', blobs))).toThrow(
    "name: '*' is not a name that Vault accepts",
  );
  expect(() => engine(() => {}, { path: 'shop/*' })).toThrow("path: 'shop/*' is not a path in Vault");
});
