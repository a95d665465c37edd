import { Mount } from '@cdktf/provider-vault/lib/mount';
import { recordOf } from '../../checks/changes/record';
import { refusalsSince } from '../../checks/changes/refusals';
import { checkStacks } from '../../checks/guardrails/check';
import type { EnvironmentInput } from '../../config/environment';
import { customResources } from '../../synth/custom-resources';
import { synthesize } from '../../synth/synthesize';
import { blocks } from '../../synth/terraform-json';
import { allControllers, guest, hosted, privateCa, synthesizeOnly } from '../existing-platform';
import { smallProject } from '../small-project';

type Synthesis = ReturnType<typeof synthesizeOnly>;

const { address } = hosted.existing.vault;
const delivering = (vault: object, controllers?: typeof allControllers) =>
  synthesizeOnly({
    ...hosted,
    existing: { ...guest.existing, vault: { address, ...vault }, ...(controllers && { controllers }) },
    namespaces: guest.namespaces,
    tenants: ['shop'],
  });
const alone = synthesizeOnly(hosted);
const atHcp = delivering({ namespace: 'admin', kubernetesAuth: 'eks/shared' });
const selfHosted = delivering({ ca: privateCa, cidrs: ['10.9.0.0/24'] }, allControllers);
const withNewCluster = synthesizeOnly({
  ...hosted,
  network: { cidr: '10.80.0.0/16', nat: 'single' },
  cluster: { nodeGroups: { general: { instanceTypes: ['t3.small'], min: 3, max: 4 } } },
  namespaces: guest.namespaces,
  tenants: ['shop'],
});

const partsOf = ({ stacks }: Synthesis) =>
  stacks
    .map(({ part }) => part)
    .sort()
    .join(' ');
const all = ({ stacks }: Synthesis, type: string) =>
  stacks.flatMap((stack) => stack.resources(type)).map(({ config }) => config);

test('an existing Vault has no servers, seal or snapshots, and a cluster only if the environment names one', () => {
  expect(partsOf(alone)).toBe('bootstrap vault');
  expect(partsOf(atHcp)).toBe('admission bootstrap gitops monitoring platform tenant-shop vault');
  expect(partsOf(withNewCluster)).toBe(
    'admission bootstrap cluster gitops monitoring network operations platform tenant-shop vault',
  );
  expect(all(withNewCluster, 'aws_eks_node_group')).toHaveLength(1);
  for (const { stacks, project, warnings } of [alone, atHcp, selfHosted, withNewCluster]) {
    expect(checkStacks(stacks, project).findings.map(({ path, fix }) => `${path}: ${fix}`)).toEqual([]);
    expect(warnings).toEqual([]);
  }
});

test('the stack vault adds only the logins of CI, which cannot configure the server', () => {
  const stack = alone.stacks.find(({ part }) => part === 'vault')!;
  const types = new Set(stack.allResources().map(({ type }) => type));
  expect([...types].filter((type) => !/auth_backend|^vault_policy$/.test(type))).toEqual([]);
  expect(
    [...all(alone, 'vault_auth_backend'), ...all(alone, 'vault_jwt_auth_backend')].map(({ path }) => path),
  ).toEqual(['strongroom-aws', 'strongroom-github']);
  expect(
    all(alone, 'vault_policy')
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['ci-apply', 'ci-plan']);
  const written = String(all(alone, 'vault_policy').find(({ name }) => name === 'ci-apply')!['policy'])
    .split('path ')
    .filter((rule) => rule.includes('"update"'));
  expect(written.filter((rule) => /^"sys\/(audit|quotas|storage|config)/.test(rule))).toEqual([]);
});

test('every way of delivery gets the address, the namespace and the auth method, and trusts public CAs', () => {
  const text = JSON.stringify(atHcp.stacks.map(({ json }) => json));
  expect(text).not.toMatch(/vault-active|vault-ca\b|vault-server-tls|"namespace":"vault"/);
  const objects = customResources(atHcp.stacks);
  const spec = (kind: string) => objects.find((one) => one['kind'] === kind)!['spec'];
  expect(spec('VaultConnection')).toEqual({ address, skipTLSVerify: false });
  expect(spec('VaultAuth')).toMatchObject({
    namespace: 'admin',
    mount: 'eks/shared',
    vaultConnectionRef: 'strongroom/vault',
  });
  expect(spec('VaultStaticSecret')).toMatchObject({ namespace: 'admin' });
  expect(spec('SecretProviderClass')).toMatchObject({
    parameters: { vaultNamespace: 'admin', vaultAuthMountPath: 'eks/shared' },
  });
  expect(spec('SecretStore')).toMatchObject({ provider: { vault: { server: address, namespace: 'admin' } } });
  const pods = JSON.stringify(objects.filter(({ kind }) => kind === 'Deployment'));
  expect(pods).toContain('{"name":"VAULT_NAMESPACE","value":"admin"}');
  expect(pods).toContain(JSON.stringify(JSON.stringify({ address, namespace: 'admin' })).slice(1, -1));
  expect(new Set(all(atHcp, 'vault_kubernetes_auth_backend_role').map(({ backend }) => backend))).toEqual(
    new Set(['eks/shared']),
  );
  expect(all(atHcp, 'vault_policy').find(({ name }) => name === 'ci-apply')!['policy']).toContain('auth/eks/+/role/+');
  const providers = atHcp.stacks.flatMap((stack) => stack.providers).filter(({ type }) => type === 'vault');
  expect(providers.map(({ config }) => config['namespace'])).toEqual(['admin', 'admin']);
});

test('a private CA is published to the clients, whose network policies lead to the addresses of Vault', () => {
  const published = customResources(selfHosted.stacks).filter(({ kind }) => kind === 'ConfigMap');
  expect(published.map(({ metadata }) => blocks(metadata)[0]!['namespace'])).toEqual([
    'strongroom',
    'shop',
    'secrets-store-csi-driver',
  ]);
  expect(published[0]).toMatchObject({ metadata: { name: 'vault-ca' }, data: { 'ca.crt': privateCa } });
  const policy = all(selfHosted, 'kubernetes_network_policy_v1').find(
    ({ metadata }) => blocks(metadata)[0]!['namespace'] === 'shop',
  )!;
  expect(blocks(policy['spec'])[0]!['egress']).toContainEqual({
    to: [{ ip_block: { cidr: '10.9.0.0/24' } }],
    ports: [{ port: '8200', protocol: 'TCP' }],
  });
});

test('the policies of CI also name an engine outside tenants, unless it is KV version 1', () => {
  const project = smallProject({
    environments: [hosted],
    extend: ({ addStack }) => {
      const stack = addStack('extra', { providers: ['vault'] });
      new Mount(stack, 'db', { path: 'db', type: 'database' });
      new Mount(stack, 'flat', { path: 'flat', type: 'kv' });
    },
  });
  const { policy } = all(synthesize({ project }), 'vault_policy').find(({ name }) => name === 'ci-apply')!;
  expect(policy).toContain('"db/roles/+"');
  expect(policy).not.toContain('"flat/');
});

test('a delivery needs a cluster', () => {
  expect(() => synthesizeOnly({ ...hosted, tenants: ['shop'] })).toThrow(
    "'hosted' has no cluster for the namespace 'shop'. Set existing.cluster",
  );
});

test('a deployed environment cannot switch between a created and an existing part', () => {
  const refused = (before: Synthesis, now: Synthesis) =>
    refusalsSince(recordOf(before.environments, before.stacks), now.environments, now.stacks).map(({ at }) => at);
  const variant = (changes: Partial<EnvironmentInput>) => synthesizeOnly({ ...hosted, ...changes });
  const ownVault = variant({ existing: guest.existing, vault: guest.vault, monitoring: false, compliance: false });
  expect(refused(ownVault, selfHosted)).toEqual(['hosted/existing.vault.address']);
  expect(refused(selfHosted, ownVault)).toEqual(['hosted/existing.vault.address']);
  expect(refused(withNewCluster, selfHosted)).toContain('hosted/existing.cluster.name');
  expect(refused(selfHosted, withNewCluster)).toContain('hosted/existing.cluster.name');
  expect(refused(alone, atHcp)).toEqual(['hosted/existing.vault.namespace']);
  expect(refused(alone, selfHosted)).toEqual([]);
  expect(refused(alone, variant({ existing: { vault: { address: 'https://secrets.acme.test' } } }))).toEqual([]);
});
