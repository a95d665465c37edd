import { DatabaseSecretBackendRole } from '@cdktf/provider-vault/lib/database-secret-backend-role';
import { GenericEndpoint } from '@cdktf/provider-vault/lib/generic-endpoint';
import { GithubAuthBackend } from '@cdktf/provider-vault/lib/github-auth-backend';
import { KubernetesAuthBackendConfig } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-config';
import { KubernetesAuthBackendRole } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-role';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { PkiSecretBackendRootSignIntermediate } from '@cdktf/provider-vault/lib/pki-secret-backend-root-sign-intermediate';
import { Policy } from '@cdktf/provider-vault/lib/policy';
import { Construct } from 'constructs';
import { z } from 'zod';
import { check } from '../../../checks/guardrails/check';
import { WorkloadRole } from '../../../constructs/delivery/workload-role';
import { CustomResources, defineKind } from '../../../constructs/platform/custom-resources';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked } from '../../../constructs/vault/engines/kv-field';
import { Workload } from '../../../constructs/vault/workload';
import { synthesize } from '../../../synth/synthesize';
import { review } from '../../../toolkit/review/plan/review';
import { synthesizedPlan } from '../../../toolkit/review/plan/synthesized-plan';
import { decisions } from '../../../toolkit/review/plan/words';
import { smallProject, trial } from '../../small-project';

type Body = (scope: Construct) => unknown;

function kgc(scope: Construct): void {
  const secret = new KvEngine(scope, 'kv', { path: 'kgc' }).secret('keys', { fields: { key: asked } });
  const workload = new Workload(scope, 'kgc-read', { namespace: 'apps', serviceAccount: 'app', role: 'kgc-sidecar' });
  secret.deliver(workload, { as: 'keys', onChange: 'restart' });
  new Mount(scope, 'db', { path: 'kgc-db', type: 'database' });
  new Mount(scope, 'pki', { path: 'kgc-ca/pki', type: 'pki' });
}

function stacksOf(bodies: Readonly<Record<string, Body>>) {
  const tenants = Object.entries({ kgc, ...bodies }).map(([name, body]) => [
    name,
    class extends Construct {
      constructor(scope: Construct) {
        super(scope, name);
        body(this);
      }
    },
  ]);
  const namespaces = { apps: { owner: 'team' }, parcels: { owner: 'platform' }, wide: { owner: 'team' } };
  const environments = [{ ...trial, namespaces, tenants: ['kgc', ...Object.keys(bodies)] }];
  return synthesize({ project: smallProject({ environments, tenants: Object.fromEntries(tenants) }) }).stacks;
}

const roleBinding = defineKind('rbac.authorization.k8s.io/v1', 'RoleBinding', z.looseObject({}));
const administers =
  (namespace: string): Body =>
  (scope) =>
    new CustomResources(scope, 'rbac', {
      name: scope.node.id,
      namespace,
      resources: [
        roleBinding(scope.node.id, {
          roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'admin' },
          subjects: [{ kind: 'ServiceAccount', name: 'tracker', namespace: 'parcels' }],
        }),
      ],
    });

const refused: readonly (readonly [tenant: string, rule: string, fix: string, body: Body])[] = [
  [
    'github',
    'SR-OWN-03',
    "The policy 'ci-apply' belongs to the platform.",
    (scope) =>
      new GithubAuthBackend(scope, 'it', {
        path: 'parcels-github',
        organization: 'parcels-org',
        tokenPolicies: ['ci-apply'],
      }),
  ],
  ['in-vault', 'SR-OWN-04', "The namespace 'vault' belongs to the platform.", administers('vault')],
  ['in-operator', 'SR-OWN-04', "The namespace 'cert-manager' belongs to the platform.", administers('cert-manager')],
  ['in-apps', 'SR-OWN-04', "The namespace 'apps' belongs to the tenant kgc.", administers('apps')],
  [
    'signer',
    'SR-OWN-01',
    "'kgc-ca/pki' belongs to the tenant kgc.",
    (scope) =>
      new PkiSecretBackendRootSignIntermediate(scope, 'it', { backend: 'kgc-ca/pki', commonName: 'ca', csr: 'csr' }),
  ],
  [
    'statements',
    'SR-OWN-01',
    "'kgc-db' belongs to the tenant kgc.",
    (scope) =>
      new DatabaseSecretBackendRole(scope, 'it', {
        backend: 'kgc-db',
        name: 'admin',
        dbName: 'db',
        creationStatements: ['SELECT 1'],
      }),
  ],
  [
    'versions',
    'SR-OWN-01',
    "'kgc' belongs to the tenant kgc.",
    (scope) =>
      new GenericEndpoint(scope, 'it', {
        path: 'kgc/metadata/keys',
        dataJson: '{"max_versions":1}',
        disableRead: true,
        disableDelete: true,
      }),
  ],
];

const wide: Body = (scope) => {
  const tracker = new Workload(scope, 'wide-tracker', { namespace: 'wide', serviceAccount: 'tracker' });
  new KvEngine(scope, 'kv', { path: 'wide' }).grantReadBelow(tracker, 'keys');
  new WorkloadRole(tracker, {
    cluster: 'strongroom-trial',
    policyStatements: [
      { Effect: 'Allow', Action: ['s3:GetObject', 'kms:Decrypt'], Resource: '*' },
      { Effect: 'Allow', Action: 's3:PutObject', Resource: 'arn:aws:s3:::parcels/*' },
    ],
  });
};

const stacks = stacksOf({
  ...Object.fromEntries(refused.map(([tenant, , , body]) => [tenant, body])),
  wide,
  parcels: administers('parcels'),
});
const { findings } = check(stacks, [], '2026-11-22');
const findingsOf = (tenant: string) =>
  findings
    .filter(({ stack }) => stack === `trial-tenant-${tenant}`)
    .map(({ guardrail, fix }) => `${guardrail.id} ${fix}`);

/** The decisions in the review of a new tenant. */
function decisionsOn(tenant: string): readonly string[] {
  const stack = stacks.find(({ part }) => part === `tenant-${tenant}`)!;
  return decisions(review(stacks, new Map([[stack.name, { plan: synthesizedPlan(undefined, stack) }]]))).flatMap(
    ({ title, facts }) => facts.map(({ subject, text }) => `${title}: ${subject}: ${text}`),
  );
}

test.each(refused)('the tenant %s has a finding of %s: %s', (tenant, rule, fix) => {
  expect(findingsOf(tenant)).toContainEqual(expect.stringContaining(`${rule} ${fix}`));
});

test.each(['kgc', 'wide', 'parcels'])('the tenant %s, which stays in its own places, has no finding', (tenant) => {
  expect(findingsOf(tenant)).toEqual([]);
});

test.each([
  ['github', 'Gains access to Vault: ci-apply: a login at auth/parcels-github, organization parcels-org'],
  [
    'in-vault',
    'Effect on access not analysed: tenant-in-vault/in-vault/rbac/Release: RoleBinding vault/in-vault is created',
  ],
  ['signer', 'not analysed: tenant-signer/signer/it: vault_pki_secret_backend_root_sign_intermediate is created'],
  ['statements', 'not analysed: tenant-statements/statements/it: vault_database_secret_backend_role is created'],
])('after a waiver, the tenant %s is a decision of the review', (tenant, decision) => {
  expect(decisionsOn(tenant)).toContainEqual(expect.stringContaining(decision));
});

test('an IAM policy with wide resources is a decision of the review', () => {
  expect(decisionsOn('wide').filter((one) => one.includes(': allows '))).toEqual([
    expect.stringMatching(/wide-tracker.*: allows s3:GetObject, kms:Decrypt on every resource that matches \*$/),
  ]);
});

test('a tenant with secrets and deliveries has nothing that is not analysed', () => {
  expect(decisionsOn('kgc').filter((one) => one.includes('not analysed'))).toEqual([]);
});

test('a name in capitals, or with the default of the provider, is the same name', () => {
  const parcels: Body = (scope) => [
    new Policy(scope, 'policy', { name: 'KGC-read', policy: '' }),
    new KubernetesAuthBackendRole(scope, 'role', {
      roleName: 'kgc-sidecar',
      boundServiceAccountNames: ['tracker'],
      boundServiceAccountNamespaces: ['parcels'],
    }),
  ];
  expect(() => stacksOf({ parcels })).toThrow(/(?=.*both the policy 'kgc-read')(?=.*both the role 'kgc-sidecar')/s);
});

test('a tenant cannot change who verifies logins at the shared auth method', () => {
  const parcels: Body = (scope) =>
    new KubernetesAuthBackendConfig(scope, 'it', { kubernetesHost: 'https://parcels.test' });
  expect(() => stacksOf({ parcels })).toThrow("are both the object 'auth/kubernetes/config'");
});
