import { ClosedNamespace } from '../../../constructs/platform/closed-namespace';
import { RestrictedNamespace, type RestrictedNamespaceProps } from '../../../constructs/platform/restricted-namespace';
import { Template } from '../../template';

const template = (props: Partial<RestrictedNamespaceProps> = {}) =>
  Template.of((stack) => {
    new RestrictedNamespace(stack, 'namespace', { name: 'shop', owner: 'web', podSecurityVersion: '1.35', ...props });
  });

test('pods must meet the level restricted, as one version of Kubernetes defines it', () => {
  expect(template().resource('kubernetes_namespace_v1')['metadata']).toMatchObject({
    labels: {
      owner: 'web',
      'pod-security.kubernetes.io/enforce': 'restricted',
      'pod-security.kubernetes.io/enforce-version': 'v1.35',
    },
  });
});

test('Terraform refuses to delete a namespace', () => {
  expect(template().resource('kubernetes_namespace_v1')['lifecycle']).toEqual({ prevent_destroy: true });
});

const dns = {
  to: [
    {
      namespace_selector: { match_labels: { 'kubernetes.io/metadata.name': 'kube-system' } },
      pod_selector: { match_labels: { 'k8s-app': 'kube-dns' } },
    },
  ],
  ports: [
    { port: '53', protocol: 'UDP' },
    { port: '53', protocol: 'TCP' },
  ],
};

test('a pod without a policy of its own can connect to DNS only', () => {
  expect(template().resource('kubernetes_network_policy_v1')['spec']).toEqual({
    pod_selector: {},
    policy_types: ['Ingress', 'Egress'],
    ingress: [],
    egress: [dns],
  });
});

test('named namespaces and addresses can connect, to the named ports', () => {
  const ingress = [{ namespaces: ['front'], cidrs: ['10.0.48.0/24'], ports: [8080] }];
  expect(template({ ingress }).resource('kubernetes_network_policy_v1')['spec']).toMatchObject({
    ingress: [
      {
        from: [
          { namespace_selector: { match_labels: { 'kubernetes.io/metadata.name': 'front' } } },
          { ip_block: { cidr: '10.0.48.0/24' } },
        ],
        ports: [{ port: '8080', protocol: 'TCP' }],
      },
    ],
  });
});

test('a quota limits what all pods request together', () => {
  expect(template().resources('kubernetes_resource_quota_v1')).toEqual([]);
  const quota = template({ quota: { cpu: 4, memoryGiB: 8 } }).resource('kubernetes_resource_quota_v1');
  expect(quota['spec']).toEqual({
    hard: {
      'requests.cpu': '4',
      'requests.memory': '8Gi',
      'limits.memory': '8Gi',
      pods: '100',
      'count/cronjobs.batch': '100',
      'count/poddisruptionbudgets.policy': '100',
      'services.loadbalancers': '0',
      'services.nodeports': '0',
    },
  });
});

test('a closed namespace admits no pods, and none of them could connect', () => {
  const closed = Template.of((stack) => {
    new ClosedNamespace(stack, 'default', { name: 'default' });
  });
  expect(closed.resource('kubernetes_resource_quota_v1')['spec']).toEqual({ hard: { pods: '0' } });
  expect(closed.resource('kubernetes_network_policy_v1')['spec']).toMatchObject({ ingress: [], egress: [] });
});
