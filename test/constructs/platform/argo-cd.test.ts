import { load } from 'js-yaml';
import { ArgoCd } from '../../../constructs/platform/argo-cd';
import { Template } from '../../template';
import { releaseValues } from './release-values';

const template = Template.of((stack) => {
  new ArgoCd(stack, 'argo', {
    chart: { repository: 'https://charts.example.org', chart: 'argo-cd', version: '10.1.1' },
    repository: 'https://git.example.org/shop.git',
    path: 'manifests/prod',
    namespaces: ['shop', 'billing'],
    login: { issuer: 'https://login.example.org', group: 'operators' },
  });
});
const [values, { resources }] = ['argocd', 'argocd-applications'].map((name) =>
  releaseValues(template.resources('helm_release').find((release) => release['name'] === name)!),
);
const projects = resources.filter(({ kind }: { kind: string }) => kind === 'AppProject');

test('Argo CD has permissions in the namespaces of applications only, and none for Secrets', () => {
  expect(template.types()).not.toContain('kubernetes_cluster_role_v1');
  expect(values.createClusterRoles).toBe(false);
  const roles = template.resources('kubernetes_role_v1') as readonly {
    metadata: { namespace: string };
    rule: { resources: string[]; verbs: string[] }[];
  }[];
  expect(roles.map(({ metadata }) => metadata.namespace).sort()).toEqual(['billing', 'shop']);
  const granted = roles.flatMap(({ rule }) => rule.flatMap(({ resources, verbs }) => [...resources, ...verbs]));
  for (const forbidden of ['*', 'secrets', 'roles', 'pods/exec']) expect(granted).not.toContain(forbidden);
  expect(values.configs.clusterCredentials['in-cluster'].namespaces).toBe('argocd,shop,billing');
});

test('an application can contain only what its project allows, in one namespace, from one repository', () => {
  for (const { metadata, spec } of projects) {
    expect(spec).toMatchObject({
      sourceRepos: ['https://git.example.org/shop.git'],
      destinations: [{ namespace: metadata.name }],
      clusterResourceWhitelist: [],
    });
    expect(spec.namespaceResourceWhitelist.map(({ kind }: { kind: string }) => kind)).not.toContain('Secret');
  }
  expect(projects.map(({ metadata }: { metadata: { name: string } }) => metadata.name)).toEqual([
    'shop',
    'billing',
    'argocd',
  ]);
});

test('people log in by single sign-on, and can look and sync', () => {
  const { cm, rbac } = values.configs;
  expect(cm).toMatchObject({ 'admin.enabled': false, 'exec.enabled': false });
  expect(load(cm['oidc.config'])).toMatchObject({
    issuer: 'https://login.example.org',
    enablePKCEAuthentication: true,
  });
  expect(rbac['policy.default']).toBe('');
  expect(rbac['policy.csv']).toContain('g, operators, role:operator');
  expect(rbac['policy.csv']).not.toMatch(/delete|update|create|exec|\*, \*/);
});
