import { loadAll } from 'js-yaml';
import type { KubernetesObject } from '../../constructs/platform/custom-resources';
import { Acl } from '../../constructs/vault/acl/acl';
import { parse } from '../../constructs/vault/acl/parse';
import { customResources } from '../../synth/custom-resources';
import { manifestsOf } from '../../synth/manifests';
import type { Block } from '../../synth/terraform-json';
import { filesAt, textAt } from '../../toolkit/project/generated/stale-files';
import { synthesizeAll } from '../all-stacks';

const { environments, stacks } = synthesizeAll();
const files = manifestsOf(environments, stacks);
const withArgoCd = environments.filter(({ gitops }) => gitops).map(({ name }) => name);

/** Objects of `manifests/` in one environment. */
const objectsIn = (environment: string) =>
  Object.entries(files)
    .filter(([file]) => file.startsWith(`manifests/${environment}/`))
    // biome-ignore lint/suspicious/noExplicitAny: each kind has a spec of its own shape.
    .flatMap(([, text]): any[] => loadAll(text));
const resourcesIn = (environment: string, type: string) =>
  stacks.filter((stack) => stack.environment.name === environment).flatMap((stack) => stack.resources(type));

test('manifests/ has what the program writes, and nothing else', () => {
  const committed = filesAt('.', 'manifests').map((path) => [path, textAt('.', path)]);
  expect(Object.fromEntries(committed)).toEqual(files);
  expect(withArgoCd).toContain('prod');
  expect(Object.keys(files)).toContain('manifests/prod/myapp/externalsecret.yaml');
});

/** Objects that Terraform applies with Helm. */
const releasedIn = (environment: string) =>
  customResources(stacks.filter((stack) => stack.environment.name === environment)) as readonly Block[];

test.each(withArgoCd)('in %s, no object has two owners', (environment) => {
  const released = releasedIn(environment) as unknown as readonly KubernetesObject[];
  const owned = [...objectsIn(environment), ...released].map(({ kind, metadata: { name, namespace } }) =>
    [kind, namespace, name].join(' '),
  );
  expect(owned.filter((one, index) => owned.indexOf(one) !== index)).toEqual([]);
});

test.each(withArgoCd)('in %s, the project of each application allows what it contains', (environment) => {
  const projects = releasedIn(environment).filter(({ kind }) => kind === 'AppProject') as unknown as readonly {
    readonly metadata: { readonly name: string };
    readonly spec: { readonly namespaceResourceWhitelist: readonly object[] };
  }[];
  const objects = objectsIn(environment);
  expect(objects.length).toBeGreaterThan(5);
  for (const { apiVersion, kind, metadata } of objects) {
    const { spec } = projects.find((project) => project.metadata.name === metadata.namespace)!;
    const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
    expect(spec.namespaceResourceWhitelist).toContainEqual({ group, kind });
  }
});

test.each(withArgoCd)('in %s, only the store of an ExternalSecret can read its path', (environment) => {
  const policies = new Map(
    resourcesIn(environment, 'vault_policy').map(({ config }) => [config['name'], String(config['policy'])]),
  );
  const objects = objectsIn(environment);
  const stores = objects
    .filter(({ kind }) => kind === 'SecretStore')
    .map(({ metadata, spec }) => {
      const { path, auth } = spec.provider.vault;
      const role = resourcesIn(environment, 'vault_kubernetes_auth_backend_role').find(
        ({ config }) => config['role_name'] === auth.kubernetes.role,
      )!;
      const names = role.config['token_policies'] as readonly string[];
      const acl = new Acl(names.map((name) => ({ name, rules: parse(policies.get(name)!).rules })));
      return { name: `${metadata.namespace}/${metadata.name}`, path, acl };
    });
  const secrets = objects.filter(({ kind }) => kind === 'ExternalSecret');
  expect(secrets.length).toBeGreaterThan(0);
  for (const { metadata, spec } of secrets) {
    const own = `${metadata.namespace}/${spec.secretStoreRef.name}`;
    const { path: mount } = stores.find(({ name }) => name === own)!;
    for (const { remoteRef } of spec.data) {
      const path = `${mount}/data/${remoteRef.key}`;
      const readers = stores.filter(({ acl }) => acl.decide({ path, op: 'read' }).allowed);
      expect(readers.map(({ name }) => name)).toEqual([own]);
    }
  }
});
