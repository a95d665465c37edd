import { synthesizeAll } from '../../all-stacks';
import { releaseValues } from './release-values';

interface Rule {
  readonly api_groups: readonly string[];
  readonly resources: readonly string[];
  readonly resource_names?: readonly string[];
  readonly verbs: readonly string[];
}

const stack = synthesizeAll().stacks.find(({ name }) => name === 'prod-admission')!;
const [role] = stack.resources('kubernetes_cluster_role_v1');
const rules = role!.config['rule'] as readonly Rule[];

/** Whether Gatekeeper can do this in every namespace, to all objects of the kind or to the named one. */
function can(verb: string, resource: string, apiGroup = '', name?: string): boolean {
  const has = (allowed: readonly string[], one: string) => allowed.includes('*') || allowed.includes(one);
  return rules.some(
    ({ api_groups, resources, resource_names, verbs }) =>
      has(api_groups, apiGroup) &&
      has(resources, resource) &&
      has(verbs, verb) &&
      (!resource_names || resource_names.includes(name ?? '')),
  );
}

test('Gatekeeper cannot read Secrets of other namespaces, use kubelets, or change admission policies', () => {
  const admission = 'admissionregistration.k8s.io';
  for (const resource of ['secrets', 'configmaps', 'nodes/proxy', 'pods/exec'])
    expect(can('get', resource)).toBe(false);
  for (const verb of ['create', 'update', 'patch', 'delete']) {
    expect(can(verb, 'validatingadmissionpolicies', admission)).toBe(false);
    expect(can(verb, 'validatingadmissionpolicybindings', admission)).toBe(false);
    expect(can(verb, 'validatingwebhookconfigurations', admission)).toBe(false);
    expect(can(verb, 'customresourcedefinitions', 'apiextensions.k8s.io')).toBe(verb === 'create');
  }
  const { config } = stack.resources('helm_release').find((release) => release.config['name'] === 'gatekeeper')!;
  expect(releaseValues(config)).toMatchObject({ rbac: { create: false } });
});

test('Gatekeeper can read what its rules are about, and cannot point its webhooks at more', () => {
  const constraints = stack.resources('helm_release').find((release) => release.config['name'] === 'constraints')!;
  for (const { spec } of releaseValues(constraints.config).resources) {
    expect(can('list', `${spec.match.kinds[0].kinds[0].toLowerCase()}s`)).toBe(true);
  }
  for (const name of ['gatekeeper-required', 'gatekeeper-validating-webhook-configuration']) {
    expect(can('update', 'validatingwebhookconfigurations', 'admissionregistration.k8s.io', name)).toBe(false);
  }
});
