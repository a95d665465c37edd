import { synthesizeAll } from '../../all-stacks';
import { releaseValues } from './release-values';

const { stacks } = synthesizeAll();
const release = (stack: string, name: string) =>
  stacks
    .find((one) => one.name === stack)!
    .resources('helm_release')
    .map(({ config }) => config)
    .find((config) => config['name'] === name);
const [params, ingressClass] = releaseValues(release('prod-platform', 'public-ingress')!).resources;

test('public load balancers use TLS 1.2 or newer, and redirect HTTP', () => {
  expect(params.spec).toMatchObject({
    scheme: 'internet-facing',
    targetType: 'ip',
    sslPolicy: 'ELBSecurityPolicy-TLS13-1-2-2021-06',
    sslRedirectPort: '443',
  });
  expect(ingressClass.spec.parameters.name).toBe(params.metadata.name);
});

test('only namespaces that load balancers can connect to can have a public Ingress', () => {
  const [[key, value]] = Object.entries<string>(params.spec.namespaceSelector.matchLabels) as [[string, string]];
  const admitted = stacks
    .find(({ name }) => name === 'prod-platform')!
    .resources('kubernetes_namespace_v1')
    .map(({ config }) => config['metadata'] as { name: string; labels: Readonly<Record<string, string>> })
    .filter(({ labels }) => labels[key] === value);
  expect(admitted.map(({ name }) => name)).toEqual(['kgc', 'production']);
});

test('an Ingress cannot join the load balancer of another one', () => {
  expect(releaseValues(release('prod-platform', 'aws-load-balancer-controller')!)).toMatchObject({
    disableIngressGroupNameAnnotation: true,
    disableIngressClassAnnotation: true,
  });
});

test('without certificates, there is no public entry', () => {
  expect(release('staging-platform', 'public-ingress')).toBeUndefined();
});
