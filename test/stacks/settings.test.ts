// One environment with many optional settings, beside one without them.
import type { Construct } from 'constructs';
import type { EnvironmentInput } from '../../config/environment';
import { imageRepositories } from '../../config/versions';
import { Duration } from '../../constructs/vault/duration';
import { DatabaseEngine } from '../../constructs/vault/engines/database-engine';
import { PostgresConnection } from '../../constructs/vault/engines/database-postgres';
import { SecretSource } from '../../constructs/vault/secret-source';
import { organization } from '../../environments/organization';
import { checkExcludedNamespaces } from '../../stacks/excluded-namespaces';
import { serverConnections } from '../../stacks/vault-connections';
import type { Synthesis } from '../../synth/synthesize-app';
import { leaves } from '../../synth/terraform-json';
import { imagesOf } from '../../toolkit/review/list';
import { parseEnvironment } from '../example/project';
import { smallEnvironment, synthesizeShop } from './small-project';

function connect(shop: Construct, addresses: readonly { host: string; port: number }[]): void {
  const engine = new DatabaseEngine(shop, 'databases', { path: 'shop/database', maxTtl: Duration.hours(1) });
  const bootstrapPassword = new SecretSource(shop, 'password', { description: 'First password', version: 1 });
  for (const [index, address] of addresses.entries())
    new PostgresConnection(engine, `db-${index}`, {
      ...address,
      database: 'shop',
      username: 'vault',
      bootstrapPassword,
    });
}

const common = {
  monitoring: {},
  podLogs: {},
  namespaces: {
    shop: { owner: 'shop', callers: { 5432: ['vault'], 7432: ['vault'] }, connects: { 5432: ['10.0.0.0/20'] } },
  },
} satisfies Partial<EnvironmentInput>;
const plain = synthesizeShop(() => {}, common, {
  organization: { ...organization, outboundCidrs: ['198.51.100.0/24'] },
});
const own = synthesizeShop(
  (shop) =>
    connect(shop, [
      { host: 'pooler.shop.test', port: 6432 },
      { host: 'orders.shop.svc', port: 5433 },
      { host: 'stock.shop.svc.cluster.local', port: 7432 },
    ]),
  {
    ...common,
    cluster: { nodeGroups: { general: { instanceTypes: ['t4g.large'], min: 2, max: 4 } } },
    vault: { nodes: 3, instanceType: 'm7g.large', outboundCidrs: ['198.51.100.0/24'] },
    monitoring: { routes: { critical: { pagerDuty: 'on-call', webhook: 'chat' }, webhookPorts: [8443] } },
    images: { mirror: 'registry.shop.test/mirror' },
    versions: { images: Object.fromEntries(imageRepositories.map((repository) => [repository, '9.9.9'])) },
  },
  { versions: { images: { vault: '2.0.5' } } },
);
const stack = ({ stacks }: Synthesis, part: string) => stacks.find((one) => one.part === part)!;
const warningsAt = ({ warnings }: Synthesis, place: string) =>
  warnings.filter(({ path }) => path.includes(place)).map(({ message }) => message);

/** Ports that a network policy opens for a block of addresses. @param policy Its name or its namespace. */
function portsTo(synthesis: Synthesis, part: string, policy: string, block: string): readonly unknown[] {
  const { config } = stack(synthesis, part)
    .resources('kubernetes_network_policy_v1')
    .find(({ config }) => leaves(config['metadata']).some(({ value }) => value === policy))!;
  return (config['spec'] as { egress: { to: object; ports: { port: string }[] }[] }).egress
    .filter(({ to }) => leaves(to).some(({ value }) => value === block))
    .flatMap(({ ports }) => ports.map(({ port }) => Number(port)));
}

test("Graviton changes only image and type of each node group, so Vault's zones keep their order and their volumes", () => {
  const before = stack(plain, 'cluster').resources('aws_eks_node_group');
  expect(before).toHaveLength(4);
  expect(stack(own, 'cluster').resources('aws_eks_node_group')).toEqual(
    before.map((group) => ({
      ...group,
      config: {
        ...group.config,
        ami_type: 'AL2023_ARM_64_STANDARD',
        instance_types: [group.path.includes('vault') ? 'm7g.large' : 't4g.large'],
        lifecycle: expect.objectContaining({ create_before_destroy: true }),
      },
    })),
  );
});

test('an environment sets the tag and the mirror of every image, ahead of its project', () => {
  const images = imagesOf(own.stacks);
  expect(images).toHaveLength(imagesOf(plain.stacks).length);
  expect(images).toContain('registry.shop.test/mirror/docker.io/hashicorp/vault:9.9.9');
  expect(images.filter((image) => !/^registry\.shop\.test\/mirror\/.+:9\.9\.9$/.test(image))).toEqual([]);
});

test('Alertmanager can reach PagerDuty, and the ports of webhooks', () => {
  expect(portsTo(own, 'platform', 'monitoring', '0.0.0.0/0')).toEqual([443, 8443]);
});

test('Vault can reach databases on the ports of their connections', () => {
  const usual = [27017, 3306, 5432, 6379];
  const [before, after] = [plain, own].map((one) => portsTo(one, 'vault-server', 'vault-server', '172.20.0.0/16'));
  expect([before, after]).toEqual([usual, [...usual, 5433, 6432, 7432]]);
});

test('a namespace that keeps the port of a database closed gets a warning', () => {
  expect(warningsAt(own, '/databases/')).toEqual([
    'It has port 6432, but pods of applications can connect only to 5432. Add 6432 to namespaces.shop.connects.',
    "The network policy of shop keeps Vault from port 5433. Add 'vault' to namespaces.shop.callers.5433.",
  ]);
});

test('more ports than EKS enforces are refused', () => {
  const addresses = Array.from({ length: 20 }, (_, index) => ({ host: 'db.shop.test', port: 7000 + index }));
  expect(() => synthesizeShop((shop) => connect(shop, addresses))).toThrow(
    'qa: databases: With the usual ports, they have 24 different ones, but EKS enforces 23 at most.',
  );
});

test("an environment's own list of outbound addresses gets endpoints for S3 and IAM, the organization's a warning", () => {
  const hasIam = (one: Synthesis) =>
    stack(one, 'network')
      .resources('aws_vpc_endpoint')
      .some(({ config }) => config['service_name'] === 'com.amazonaws.iam');
  expect([own, plain].map(hasIam)).toEqual([true, false]);
  expect([own, plain].map((one) => serverConnections(one.environments[0]!).at(-1)!.way)).toEqual([
    'VPC endpoint',
    'outboundCidrs',
  ]);
  expect([own, plain].map((one) => warningsAt(one, 'vault-server/'))).toEqual([
    [],
    [expect.stringContaining('Set vault.s3AndIamEndpoints')],
  ]);
  const vault = { nodes: 3, outboundCidrs: [], s3AndIamEndpoints: false };
  expect(() => parseEnvironment({ ...smallEnvironment, vault })).toThrow('no way to upload audit logs');
});

test('only namespaces that exist can be excluded from the logs', () => {
  const exclude = (...excludedNamespaces: string[]) =>
    checkExcludedNamespaces(
      parseEnvironment({
        ...smallEnvironment,
        ...common,
        externalNamespaces: ['billing'],
        podLogs: { excludedNamespaces },
      }),
    );
  exclude('shop', 'billing', 'vault', 'argocd', 'kube-system');
  const podLogs = { excludedNamespaces: ['shpo'] };
  expect(() => exclude('biling')).toThrow("'biling' is not a namespace of this environment. Did you mean billing?");
  expect(() => synthesizeShop(() => {}, { podLogs })).toThrow(
    "qa: podLogs.excludedNamespaces: 'shpo' is not a namespace",
  );
});
