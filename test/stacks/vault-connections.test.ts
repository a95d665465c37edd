import { connections } from '../../cli/review/list';
import { isWithin } from '../../constructs/network/cidr';
import { AwsEngine } from '../../constructs/vault/engines/aws-engine';
import { callingTypes, connectionsOf, serverConnections } from '../../stacks/vault-connections';
import { synthesizeAll } from '../all-stacks';
import { restoreAfterEach } from '../conditions';
import { AwsAccount } from '../constructs/ci/aws-account';
import { smallEnvironment, synthesizeShop } from './small-project';

restoreAfterEach();

const { stacks, warnings } = synthesizeShop(
  (shop) => {
    new AwsEngine(shop, 'near', { path: 'shop/near', region: 'eu-central-1' });
    new AwsEngine(shop, 'far', { path: 'shop/far', region: 'us-west-2' });
  },
  { vault: { ...smallEnvironment.vault, outboundCidrs: [] } },
);
const stack = (part: string) => stacks.find((one) => one.part === part)!;

test("without outbound blocks, no pod in Vault's namespace can connect to a public address", () => {
  const rules = stack('vault-server')
    .resources('kubernetes_network_policy_v1')
    .flatMap(({ config }) => (config['spec'] as { egress: { to: { ip_block?: { cidr: string } }[] }[] }).egress);
  // A rule without destinations would allow every address.
  expect(rules.filter(({ to }) => to.length === 0)).toEqual([]);
  const blocks = rules.flatMap(({ to }) => to.flatMap(({ ip_block }) => ip_block?.cidr ?? []));
  expect(blocks.length).toBeGreaterThan(10);
  expect(blocks.filter((block) => !isWithin(block, '10.0.0.0/16') && !isWithin(block, '172.20.0.0/16'))).toEqual([]);
});

test('it still unseals, uploads and logs in IAM roles, through endpoints that the network has', () => {
  const { environment } = stack('vault');
  const all = [
    ...serverConnections(environment),
    ...stacks
      .flatMap((one) => callingTypes.flatMap((type) => one.resources(type)))
      .flatMap(({ type, config }) => connectionsOf(environment, type, config)),
  ];
  const working = all.filter(({ way }) => way === 'VPC endpoint');
  expect([...new Set(working.map(({ purpose }) => purpose))]).toEqual([
    ...['unsealing', "Vault's own IAM role", 'audit logs and snapshots'],
    ...['credentials from shop/near', 'logins of IAM roles'],
  ]);
  const endpoints = stack('network')
    .resources('aws_vpc_endpoint')
    .map(({ config }) => config)
    .filter(({ private_dns_enabled }) => private_dns_enabled);
  const hosts = endpoints.map(({ service_name }) => String(service_name).split('.').reverse().join('.'));
  expect(hosts).toEqual(expect.arrayContaining(working.map(({ host }) => host)));
  expect(endpoints).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ service_name: 'com.amazonaws.iam', service_region: 'us-east-1' }),
      expect.objectContaining({ dns_options: { private_dns_only_for_inbound_resolver_endpoint: false } }),
    ]),
  );
});

test('each login and engine that needs the internet gets a warning', () => {
  expect(warnings.map(({ message }) => / so (.*) is in /.exec(message)?.[1] ?? message).sort()).toEqual([
    'credentials from shop/far fail unless sts.us-west-2.amazonaws.com',
    'logins at auth/github fail unless token.actions.githubusercontent.com',
    'logins at auth/oidc fail unless login.strongroom.example',
  ]);
});

test('list connections shows the way to each host', () => {
  const log = jest.spyOn(console, 'log').mockImplementation(() => {});
  connections('prod');
  const [text] = log.mock.calls[0]!;
  expect(text).toMatch(/^VPC endpoint +kms\.ap-southeast-1\.amazonaws\.com +unsealing$/m);
  expect(text).toMatch(/^internet +management\.azure\.com +credentials from smart-dairy\/azure$/m);
});

test('CI may create the endpoint of IAM, which leads to another region', () => {
  const account = new AwsAccount(synthesizeAll().stacks, 'prod');
  const endpoint = account.arn('ec2', 'vpc-endpoint/vpce-1');
  expect(account.decide(account.role('strongroom-prod-ci-apply'), 'vpce:AllowMultiRegion', endpoint).allowed).toBe(
    true,
  );
});
