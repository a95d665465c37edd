import { principalsOf } from '../../../checks/access/principals';
import { accessReport } from '../../../checks/access/report';
import { hcl, inside, kubernetesRole, type Rules } from './sample-stacks';

const report = (...stacks: Parameters<typeof accessReport>[1]) => accessReport('prod', stacks);
const principal = (name: string, ...stacks: Parameters<typeof accessReport>[1]) =>
  report(...stacks).principals.find((candidate) => candidate.name === name)!;
const access = (name: string, ...stacks: Parameters<typeof accessReport>[1]): Rules =>
  Object.fromEntries(principal(name, ...stacks).access.map(({ path, capabilities }) => [path, capabilities.join(' ')]));

test('the policies of one role are merged', () => {
  const stack = inside(
    { base: { 'kv/*': 'read list' }, narrow: { 'kv/a': 'update', 'kv/secret': 'deny' } },
    kubernetesRole({ role_name: 'app', token_policies: ['base', 'narrow'], token_no_default_policy: true }),
  );
  expect(access('base + narrow', stack)).toEqual({ 'kv/*': 'read list', 'kv/a': 'update', 'kv/secret': 'deny' });
  expect(report(stack).principals.map(({ name }) => name)).toEqual(['base + narrow', 'default']);
});

test('a wildcard lists the secrets that other policies name, except where a more specific rule applies', () => {
  const stack = inside({
    wide: { 'kv/data/+/config': 'read', 'kv/data/other/config': 'deny', 'sys/*': 'read' },
    narrow: { 'kv/data/shop/config': 'update', 'kv/data/other/config': 'update', 'sys/seal-status': 'read' },
  });
  const reaches = principal('wide', stack).access.map(({ path, reaches }) => [path, reaches]);
  expect(Object.fromEntries(reaches)).toEqual({
    'kv/data/+/config': ['kv/data/shop/config'],
    'kv/data/other/config': [],
    'sys/*': [],
  });
});

test('a declared secret without a reader is listed, also if it can be written or has a reader that cannot log in', () => {
  const declared = ['a', 'b', 'c'].map((name) => ({ path: `kv/metadata/${name}` }));
  const stack = inside(
    { app: { 'kv/data/a': 'read', 'kv/data/b': 'update' }, unused: { 'kv/data/+': 'read' } },
    { ...kubernetesRole({ role_name: 'app', token_policies: ['app'] }), vault_generic_endpoint: declared },
  );
  expect(report(stack).unread).toEqual(['kv/data/b', 'kv/data/c']);
  expect(principal('unused', stack).access[0]!.reaches).toEqual(['kv/data/a', 'kv/data/b', 'kv/data/c']);
});

test('a login has the conditions of its role', () => {
  const role = (config: object) =>
    principal(
      'app',
      inside({ app: { 'kv/a': 'read' } }, kubernetesRole({ role_name: 'app', token_policies: ['app'], ...config })),
    );
  expect(role({ bound_service_account_names: ['app', 'job'], token_ttl: 60 }).logins).toEqual([
    {
      at: 'auth/kubernetes/role/app',
      method: 'kubernetes',
      bound: ['audience vault', 'service account names app or job'],
      policies: ['app'],
      defaultPolicy: true,
    },
  ]);
});

test('the policy default applies where a login has it, and is listed once', () => {
  const roles = (without: boolean) =>
    inside(
      { app: { 'sys/tools/hash': 'deny', 'kv/a': 'read' } },
      kubernetesRole({ role_name: 'app', token_policies: ['app'], token_no_default_policy: without }),
    );
  expect(access('app', roles(false))).toEqual({ 'kv/a': 'read', 'sys/tools/hash': 'deny' });
  expect(access('default', roles(false))).toMatchObject({ 'cubbyhole/*': 'read list update delete create' });
  const [own] = principalsOf([roles(true)]);
  expect(own!.acl.decide({ path: 'cubbyhole/a', op: 'read' }).allowed).toBe(false);
});

test('an environment can define its own policy default', () => {
  const stack = inside({ default: { 'auth/token/lookup-self': 'read' } });
  expect(access('default', stack)).toEqual({ 'auth/token/lookup-self': 'read' });
});

test('two logins with the same policy are two principals if only one of them has default', () => {
  const stack = inside(
    { app: { 'kv/a': 'read' } },
    {
      vault_kubernetes_auth_backend_role: [{ backend: 'kubernetes', role_name: 'app', token_policies: ['app'] }],
      vault_approle_auth_backend_role: [
        { backend: 'ci', role_name: 'app', token_policies: ['app'], token_no_default_policy: true },
      ],
    },
  );
  expect(report(stack).principals.map(({ name, logins }) => [name, logins.map(({ at }) => at)])).toEqual([
    ['app', ['auth/kubernetes/role/app']],
    ['app without default', ['auth/ci/role/app']],
    ['default', []],
  ]);
});

const vault = inside(
  { developer: { 'kv/a': 'read' }, person: { 'kv/b': 'read' } },
  {
    vault_jwt_auth_backend: [{ path: 'oidc', type: 'oidc' }],
    vault_jwt_auth_backend_role: [
      { backend: '${vault_jwt_auth_backend.it0.path}', role_name: 'people', token_policies: ['person'] },
    ],
    vault_auth_backend: [{ path: 'iam', type: 'aws' }],
    vault_aws_auth_backend_role: [{ backend: 'iam', role: 'sso', token_policies: ['developer'] }],
    vault_identity_group: [
      {
        name: 'developer',
        member_group_ids: ['${vault_identity_group.it1.id}'],
        member_entity_ids: ['${vault_identity_entity.it0.id}'],
        external_policies: true,
      },
      { name: 'developer-oidc', type: 'external' },
    ],
    vault_identity_group_policies: [{ group_id: '${vault_identity_group.it0.id}', policies: ['developer'] }],
    vault_identity_group_alias: [
      {
        name: 'sso-developers',
        mount_accessor: '${vault_jwt_auth_backend.it0.accessor}',
        canonical_id: '${vault_identity_group.it1.id}',
      },
    ],
    vault_identity_entity: [{ name: 'developer-aws' }],
    vault_identity_entity_alias: [
      {
        name: '${vault_aws_auth_backend_role.it0.role_id}',
        mount_accessor: '${vault_auth_backend.it0.accessor}',
        canonical_id: '${vault_identity_entity.it0.id}',
      },
    ],
  },
  {},
  'vault',
);
const tenant = inside(
  { 'shop-developer': { 'kv/c': 'read' } },
  {
    vault_identity_group_policies: [
      { group_id: '${data.vault_identity_group.it0.id}', policies: ['shop-developer'], exclusive: false },
    ],
  },
  { vault_identity_group: [{ group_name: 'developer' }] },
);

test('a member of a group has its policies from all stacks, and the policies of the role', () => {
  const principals = principalsOf([vault, tenant]).map(({ name, policies, logins }) => [
    name,
    policies,
    logins.map(({ at }) => at),
  ]);
  expect(principals).toEqual([
    ['default', [], []],
    [
      'group developer (developer + person + shop-developer)',
      ['developer', 'person', 'shop-developer'],
      ['auth/oidc/role/people'],
    ],
    ['group developer (developer + shop-developer)', ['developer', 'shop-developer'], ['auth/iam/role/sso']],
    ['person', ['person'], ['auth/oidc/role/people']],
  ]);
});

test('a group without defined members is listed', () => {
  const lonely = inside({ a: { 'kv/a': 'read' } }, { vault_identity_group: [{ name: 'few', policies: ['a'] }] });
  expect(principal('group few', lonely).logins).toMatchObject([{ at: 'identity', bound: ['member of few'] }]);
});

test('a policy that no login attaches is listed', () => {
  expect(principal('waits', inside({ waits: { 'kv/a': 'read' } })).logins).toEqual([]);
});

test('limits are listed, and capabilities that have no effect without sudo', () => {
  const limited =
    'path "kv/a" { capabilities = ["update"] allowed_parameters = { "ttl" = ["1h"] } max_wrapping_ttl = 90 }';
  expect(
    principal('app', inside({ app: `${limited}\n${hcl({ 'sys/seal': 'update', 'sys/step-down': 'sudo update' })}` }))
      .access,
  ).toMatchObject([
    {
      path: 'kv/a',
      reaches: [],
      capabilities: ['update'],
      limits: ['only the parameters ttl = "1h"', 'wrapped for at most 90 s'],
    },
    { path: 'sys/seal', reaches: [], capabilities: ['update'], limits: ['no effect without sudo'] },
    { path: 'sys/step-down', reaches: [], capabilities: ['sudo', 'update'], limits: [] },
  ]);
});

test('an accessor, which Vault generates, is replaced by the path of its auth method', () => {
  const stack = inside(
    {
      app: 'path "kv/{{identity.entity.aliases.${data.vault_auth_backend.it0.accessor}.id}}" { capabilities = ["read"] }',
    },
    {},
    { vault_auth_backend: [{ path: 'shop/k8s' }] },
  );
  expect(access('app', stack)).toEqual({ 'kv/{{identity.entity.aliases.<shop:k8s>.id}}': 'read' });
});

test('a role with a policy that no stack defines is refused', () => {
  const stack = inside({}, kubernetesRole({ role_name: 'app', token_policies: ['lost'] }));
  expect(() => report(stack)).toThrow(
    "auth/kubernetes/role/app: no stack defines the policy 'lost'. Define it, or remove it from this role.",
  );
});

test('IAM roles that administer the cluster or log in to Vault are listed with their access', () => {
  const arn = (name: string) => `arn:aws:iam::111122223333:role/${name}`;
  const policyArn = 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy';
  const { iamRoles } = accessReport('prod', [
    inside(
      { app: { 'kv/data/app': 'read' } },
      {
        aws_eks_access_entry: [{ principal_arn: arn('admin') }],
        aws_eks_access_policy_association: [{ principal_arn: arn('admin'), policy_arn: policyArn }],
        vault_aws_auth_backend_role: [
          { backend: 'iam', role: 'app', bound_iam_principal_arns: [arn('app')], token_policies: ['app'] },
        ],
      },
    ),
  ]);
  expect(iamRoles).toEqual([
    { arn: arn('admin'), access: ['administers the cluster'] },
    { arn: arn('app'), access: ['logs in at auth/iam/role/app'] },
  ]);
});
