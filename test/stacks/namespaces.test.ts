import { prod } from '../../environments/prod';
import { staging } from '../../environments/staging';
import { applicationNamespaces, platformNamespaces } from '../../stacks/namespaces';
import { synthesize } from '../../synth/synthesize';
import { parseEnvironment } from '../example/project';

const environment = parseEnvironment({
  ...prod,
  namespaces: {
    front: { owner: 'web', callers: { 8443: ['load-balancer'] } },
    orders: { owner: 'shop', vault: true, callers: { 8080: ['front'] }, connects: { 5432: ['10.9.0.0/24'] } },
    reports: { owner: 'shop', metricsPort: 9090 },
  },
});
const namespaces = applicationNamespaces(environment);

test('a connection that a namespace accepts is open on both sides', () => {
  expect(namespaces['orders']?.ingress).toEqual([{ namespaces: ['front'], ports: [8080] }]);
  expect(namespaces['front']?.egress).toEqual([{ namespaces: ['orders'], ports: [8080] }]);
  expect(namespaces['reports']?.egress).toEqual([]);
});

test('load balancers connect from the public subnets', () => {
  const publicSubnets = ['10.0.48.0/24', '10.0.49.0/24', '10.0.50.0/24'];
  expect(namespaces['front']?.ingress).toEqual([{ cidrs: publicSubnets, ports: [8443] }]);
});

test('only who needs Vault can connect to it', () => {
  const toVault = { namespaces: ['vault'], ports: [8200] };
  expect(namespaces['orders']).toMatchObject({
    labels: { 'vault-client': 'true' },
    egress: [{ cidrs: ['10.9.0.0/24'], ports: [5432] }, toVault],
  });
  expect(namespaces['front']?.labels).not.toHaveProperty('vault-client');
});

test('Prometheus can read metrics', () => {
  expect(namespaces['reports']?.ingress).toEqual([{ namespaces: ['monitoring'], ports: [9090] }]);
});

test('in production, applications cannot start without the check of Gatekeeper', () => {
  const labels = (input: object) => applicationNamespaces(parseEnvironment(input))['kgc']?.labels;
  expect(labels(prod)).toHaveProperty('gatekeeper-required');
  expect(labels(staging)).not.toHaveProperty('gatekeeper-required');
  expect(labels({ ...prod, admission: { enforcement: 'off' } })).not.toHaveProperty('gatekeeper-required');
});

test('without Gatekeeper, its namespace does not exist', () => {
  expect(platformNamespaces(environment, [])).toHaveProperty('gatekeeper-system');
  const without = parseEnvironment({ ...prod, admission: { enforcement: 'off' } });
  expect(platformNamespaces(without, [])).not.toHaveProperty('gatekeeper-system');
});

test('the ports of the mail server and of the Git server are open', () => {
  const mailServer = { ...prod.monitoring.routes.mailServer, server: 'mail.example.org:465' };
  const gitops = { repository: 'https://git.example.org:8443/strongroom.git' };
  const { monitoring, argocd } = platformNamespaces(
    parseEnvironment({ ...prod, gitops, monitoring: { routes: { mailServer } } }),
    [],
  );
  expect(monitoring?.egress).toContainEqual({ cidrs: ['0.0.0.0/0'], ports: [443, 465] });
  expect(argocd?.egress).toContainEqual({ cidrs: ['0.0.0.0/0'], ports: [443, 8443] });
});

test('an application cannot have a namespace of the platform', () => {
  const environments = [
    parseEnvironment({ ...staging, namespaces: { ...staging.namespaces, falco: { owner: 'shop' } } }),
  ];
  expect(() => synthesize({ environments })).toThrow('staging: namespaces.falco: The platform has this namespace.');
});
