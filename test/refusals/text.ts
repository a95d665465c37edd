import { postgres } from '../../constructs/vault/engines/databases/postgres-statements';
import { Statements } from '../../constructs/vault/engines/databases/statements';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { text } from '../../constructs/vault/engines/kv-field';
import { Principal } from '../../constructs/vault/principal';
import { shopRootPem } from '../constructs/vault/engines/pki-certificates';
import { aws } from './aws';
import { delivery } from './delivery';
import { engines } from './engines';
import { platform } from './platform';
import type { Sample, Samples } from './sample';
import { vault } from './vault';

const role = engines['DatabaseRoleProps']!;

const breakGlassRoleArn = 'arn:aws:iam::111122223333:role/break-glass';

/** Props with text that the samples leave out. */
const optional: Readonly<Record<string, object>> = {
  AdmissionProps: { nodeAgentNamespaces: ['falco'] },
  DeliveryProps: { env: { API_KEY: 'api_key' } },
  GithubActionsLoginProps: { ref: 'refs/heads/main', environment: 'prod' },
  KubernetesLoginProps: { audience: 'vault' },
  ListenerCertificateProps: { hostname: 'vault.example.org' },
  LoginProps: { id: 'Other' },
  MysqlConnectionProps: { ca: shopRootPem },
  NetworkPoliciesProps: { loadBalancerCidrs: ['10.16.48.0/24'] },
  NodeGroupProps: { dedicatedTo: 'vault' },
  OidcAuthProps: { path: 'oidc', groupsClaim: 'groups', host: 'vault.example.org' },
  PostgresConnectionProps: { ca: shopRootPem },
  RecoverySharesProps: { breakGlassRoleArn, ciRoles: 'ci-*' },
  RestrictedNamespaceProps: { labels: { team: 'shop' } },
  SnapshotStoreProps: { breakGlassRoleArn, ciRoles: 'ci-*' },
  StateBucketProps: { breakGlassRoleArn },
  UnsealKeyProps: { breakGlassRoleArn },
  VaultServerProps: { proxyCidrs: ['10.16.48.0/24'] },
  WorkloadProps: { deployment: 'checkout', argoApplication: 'shop' },
};

const completed = Object.entries({ ...aws, ...delivery, ...engines, ...platform, ...vault }).map(
  ([name, { props, make }]): [string, Sample] => [
    name,
    { props: (stack) => ({ ...props(stack), ...optional[name] }), make },
  ],
);

/** Samples with a value for every prop that takes text. */
export const samples: Samples = {
  ...Object.fromEntries(completed),
  Rule: {
    props: () => ({
      ...{ path: 'shop/data/app', capabilities: ['update'], comment: 'For the shop' },
      ...{ allowedParameters: { team: ['shop'] }, deniedParameters: { ttl: ['0'] }, requiredParameters: ['team'] },
    }),
    make: (stack, rule) => new Principal(stack, 'app').add(stack, rule),
  },
  TextField: {
    props: () => ({ url: 'https://example.org/' }),
    make: (stack, { url }) =>
      new KvEngine(stack, 'kv', { path: 'shop/kv' }).secret('api', { fields: { url: text(url) } }),
  },
  Statements: {
    props: () => {
      const { creation, revocation, renewal } = postgres.memberOf('orders_ro');
      return { creation, revocation, renewal };
    },
    make: (stack, templates) =>
      role.make(stack, { ...role.props(stack), statements: new Statements('postgresql', templates) }),
  },
};
