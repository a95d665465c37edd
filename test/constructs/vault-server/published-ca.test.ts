import { load } from 'js-yaml';
import { PublishedCa } from '../../../constructs/vault-server/published-ca';
import { Template } from '../../template';

const template = Template.of((stack) => {
  new PublishedCa(stack, 'ca', { namespace: 'vault', kubectlImage: 'registry.k8s.io/kubectl:v1.35.0' });
});
const pod = JSON.parse(JSON.stringify(template.resource('kubernetes_cron_job_v1'))).spec.job_template.spec.template
  .spec;

test('the publisher can change one ConfigMap and read no Secret', () => {
  expect(template.resource('kubernetes_role_v1')['rule']).toEqual([
    { api_groups: [''], resources: ['configmaps'], resource_names: ['vault-ca'], verbs: ['get', 'patch'] },
  ]);
});

test('the publisher gets the CA’s certificate from the Secret, and no key', () => {
  const { sources } = pod.volume[0].projected[0];
  expect(sources.flatMap(({ secret = [] }) => secret)).toEqual([
    { name: 'vault-server-tls', items: [{ key: 'ca.crt', path: 'ca.crt' }] },
  ]);
});

test('the publisher writes that certificate to that ConfigMap', () => {
  const kustomization = template
    .resources('kubernetes_config_map_v1')
    .map(({ data }) => data as Record<string, string> | undefined)
    .find((data) => data)?.['kustomization.yaml'];
  expect(load(kustomization!)).toEqual({
    configMapGenerator: [{ name: 'vault-ca', namespace: 'vault', files: ['ca.crt'] }],
    secretGenerator: [],
    generatorOptions: { disableNameSuffixHash: true },
  });
});

test('clients in other namespaces get the certificate too, in a ConfigMap and a Secret that the publisher creates', () => {
  const withClient = Template.of((stack) => {
    const kubectlImage = 'registry.k8s.io/kubectl:v1.35.0';
    new PublishedCa(stack, 'ca', { namespace: 'vault', kubectlImage, clientNamespaces: ['shop'] });
  });
  const inShop = (type: string) =>
    withClient.resources(type).find(({ metadata }) => (metadata as { namespace: string }).namespace === 'shop');
  expect(inShop('kubernetes_role_v1')?.['rule']).toEqual([
    {
      api_groups: [''],
      resources: ['configmaps', 'secrets'],
      resource_names: ['vault-ca'],
      verbs: ['get', 'create', 'patch'],
    },
  ]);
  expect(inShop('kubernetes_role_binding_v1')?.['subject']).toEqual([
    { kind: 'ServiceAccount', name: 'vault-ca-publisher', namespace: 'vault' },
  ]);
  const written = withClient.resources('kubernetes_config_map_v1').map(({ data }) => JSON.stringify(data ?? ''));
  expect(written.join()).toContain('\\"namespace\\":\\"shop\\"');
});

test('Terraform does not change the published certificate', () => {
  const published = template.resources('kubernetes_config_map_v1').find(({ data }) => !data);
  expect(published).toMatchObject({ metadata: { name: 'vault-ca' }, lifecycle: { ignore_changes: ['data'] } });
});

test('the publisher’s pod passes the Pod Security level restricted', () => {
  expect(pod.security_context).toMatchObject({ run_as_non_root: true, seccomp_profile: { type: 'RuntimeDefault' } });
  expect(pod.container[0].security_context).toEqual({
    run_as_non_root: true,
    allow_privilege_escalation: false,
    read_only_root_filesystem: true,
    capabilities: { drop: ['ALL'] },
  });
});
