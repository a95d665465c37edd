import { terminalText } from '../../../../cli/review/plan-text';
import type { Plan, ResourceChange } from '../../../../toolkit/clients/terraform';
import { comment } from '../../../../toolkit/review/plan/comment';
import { type PlannedStack, waitsFor } from '../../../../toolkit/review/plan/planned-stack';
import { review } from '../../../../toolkit/review/plan/review';
import { hcl } from '../../../checks/access/sample-stacks';
import { planOf, stackNamed } from './plans';

const paths = {
  'aws_kms_key.unseal-key_7BB3B515': 'unseal-key/Resource',
  'aws_subnet.network_intra_ap-southeast-1a_A5FDFE49': 'network/intra/ap-southeast-1a',
  'aws_vpc.network_39EEAA36': 'network/Resource',
};
const [network, seal] = [stackNamed('network', { paths }), stackNamed('seal', { paths })];
const planned = (plans: Readonly<Record<string, Plan>>) =>
  new Map<string, PlannedStack>(Object.entries(plans).map(([name, plan]) => [name, { plan }]));
const both = review([network, seal], planned({ 'dev-network': planOf('network'), 'dev-seal': planOf('seal') }));

test('everything that is deleted or replaced is named, with the cause of a replacement', () => {
  expect(both.losses.map(({ subject, text }) => `${subject}: ${text}`)).toEqual([
    'network/network/routes-intra/ap-southeast-1a: aws_route_table_association is replaced because of subnet_id',
    'network/network/intra/ap-southeast-1a: aws_subnet is replaced because of availability_zone',
    'network/endpoints/s3: aws_vpc_endpoint is deleted',
    'seal/recovery-shares/Key/Alias: aws_kms_alias is deleted',
  ]);
});

test('changes are shown by construct path, and values only where the allow-list has them', () => {
  const lines = terminalText(both).replaceAll('\n    ', ' ').split('\n');
  expect(lines).toContain('  ~ unseal-key (aws_kms_key): deletion_window_in_days 30 → 20');
  expect(lines).toContain('  ~ network (aws_vpc): tags, tags_all');
  expect(lines).toContain(
    '  ± network/intra/ap-southeast-1a (aws_subnet): availability_zone ap-southeast-1a → ap-southeast-1b',
  );
  expect(terminalText(both)).not.toContain('Unseals Vault');
});

test('what is the same in several environments is said once', () => {
  const stacks = ['dev', 'prod', 'dr'].map((environment) => stackNamed('seal', { environment, paths }));
  const plan = planOf('seal');
  const result = review(stacks, planned({ 'dev-seal': plan, 'prod-seal': plan, 'dr-seal': { resource_changes: [] } }));
  expect(result.losses).toEqual([expect.objectContaining({ environments: ['dev', 'prod'] })]);
  const text = terminalText(result);
  expect(text.match(/recovery-shares\/Key\/Alias: /g)).toHaveLength(1);
  expect(text).toMatch(/1 +seal +~1 −1 +~1 −1 +-$/m);
  expect(text).toContain('seal in dev, prod\n');
});

test('a stack that the program no longer has is a loss, and continues to exist', () => {
  const { losses } = review([network], planned({ 'dev-network': planOf('network') }), [stackNamed('tenant-shop')]);
  expect(losses[0]).toEqual({
    ...{
      subject: 'tenant-shop',
      text: 'is no longer in the program, and continues to exist. Destroy it first: docs/operation/destroy.md',
      environments: ['dev'],
    },
  });
});

describe('a stack', () => {
  const outputs = planOf('network').output_changes!;
  const [changed, same] = ['update', 'no-op'].map(
    (action) => Object.keys(outputs).find((name) => outputs[name]!.actions[0] === action)!,
  );
  const reading = (output: string) =>
    stackNamed('cluster', { dependencies: ['network'], json: { locals: { id: `\${data.x.outputs.${output}}` } } });
  const plans = planned({ 'dev-network': planOf('network') });

  test('waits for a dependency whose changed output it reads, and for no other change', () => {
    expect(waitsFor(reading(changed!), plans)).toEqual(['dev-network']);
    expect(waitsFor(reading(same!), plans)).toEqual([]);
  });

  test('waits for a dependency that does not exist yet, waits itself or could not be planned', () => {
    const isNew = {
      resource_changes: planOf('seal').resource_changes!.map((one) => ({
        ...one,
        change: { ...one.change, actions: ['create'] },
      })),
    };
    const outcomes: readonly PlannedStack[] = [{ plan: isNew }, { waitsFor: ['dev-bootstrap'] }, { problem: 'no' }];
    for (const outcome of outcomes) {
      expect(waitsFor(reading(same!), new Map([['dev-network', outcome]]))).toEqual(['dev-network']);
    }
  });

  test('that waits says after which wave it can be planned', () => {
    const cluster = reading(changed!);
    const result = review([network, cluster], new Map([...plans, ['dev-cluster', { waitsFor: ['dev-network'] }]]));
    expect(terminalText(result)).toMatch(/2 +cluster +after wave 1$/m);
    expect(comment(result)).toContain('| 2 | cluster | after wave 1 |');
  });
});

describe('who gains access', () => {
  const policy = (before: string | null, after: string | null): ResourceChange => {
    const values = (text: string | null) => (text === null ? null : { name: 'shop', policy: text });
    const actions = before === null ? ['create'] : after === null ? ['delete'] : ['update'];
    return {
      ...{ address: 'vault_policy.shop', type: 'vault_policy' },
      change: { actions, before: values(before), after: values(after), after_unknown: {} },
    };
  };
  const [narrow, wide] = [hcl({ 'kv/data/a': 'read' }), hcl({ 'kv/data/a': 'read', 'sys/policies/acl/*': 'update' })];
  const tenant = (environment: string) =>
    stackNamed('tenant-shop', {
      environment,
      json: { resource: { vault_policy: { shop: { name: 'shop', policy: wide } } } },
    });
  const changing = (change: ResourceChange, ...environments: readonly string[]) =>
    review(
      environments.map(tenant),
      planned(Object.fromEntries(environments.map((name) => [`${name}-tenant-shop`, { resource_changes: [change] }]))),
    );

  test('comes first, once for all environments, and with the new ways to escalate privileges', () => {
    const text = comment(changing(policy(narrow, wide), 'dev', 'prod'));
    expect(text.match(/`shop`: update on `sys\/policies\/acl\/\*`/g)).toHaveLength(1);
    expect(text).toContain('`shop`: write policies, and so grant itself any access');
    expect(text.indexOf('`shop`')).toBeLessThan(text.indexOf('| wave |'));
    expect(text.indexOf('`shop`')).toBeLessThan(text.indexOf('<details>'));
  });

  test('is known for a new stack whose policies the logins of a later stack use', () => {
    const role = { role_name: 'shop', token_policies: ['shop'], bound_service_account_names: ['shop'] };
    const later = stackNamed('tenant-later', {
      json: { resource: { vault_kubernetes_auth_backend_role: { shop: role } } },
    });
    const plans = planned({ 'dev-tenant-shop': { resource_changes: [policy(null, wide)] } });
    const { accessUnknown, gains } = review([tenant('dev'), later], plans);
    expect(accessUnknown).toEqual([]);
    expect(gains.map(({ text }) => text)).toEqual(['read on kv/data/a', 'update on sys/policies/acl/*']);
  });

  test('does not hide who loses all access', () => {
    const role = { role_name: 'shop', token_policies: ['shop'], bound_service_account_names: ['shop'] };
    const login = {
      ...{ address: 'vault_kubernetes_auth_backend_role.shop', type: 'vault_kubernetes_auth_backend_role' },
      change: { actions: ['delete'], before: role, after: null, after_unknown: {} },
    };
    const plan = { resource_changes: [policy(wide, null), login] };
    const { lostAccess, gains } = review([stackNamed('tenant-shop')], planned({ 'dev-tenant-shop': plan }));
    expect([lostAccess.map(({ subject, text }) => [subject, text]), gains]).toEqual([[['shop', 'all']], []]);
  });

  test('does not hide who loses a part', () => {
    const tenant = stackNamed('tenant-shop', {
      json: { resource: { vault_policy: { shop: { name: 'shop', policy: narrow } } } },
    });
    const plans = planned({ 'dev-tenant-shop': { resource_changes: [policy(wide, narrow)] } });
    const { lostAccess, gains } = review([tenant], plans);
    expect(lostAccess).toEqual([expect.objectContaining({ subject: 'shop', text: 'update on sys/policies/acl/*' })]);
    expect(gains).toEqual([]);
  });

  test('is unknown, and not nobody, if the state has a policy that cannot be read', () => {
    const { accessUnknown, gains } = changing(policy('path {', wide), 'dev');
    expect([accessUnknown, gains]).toEqual([['dev'], []]);
  });
});

test.each([
  ['vault_database_secret_backend_role', 'creation_statements', 'a database role that can do more'],
  ['vault_jwt_auth_backend', 'oidc_discovery_url', 'another identity provider'],
])('a change of %s.%s is a decision: it can be %s', (type, attribute) => {
  const change = (name: string): ResourceChange => ({
    ...{ address: `${type}.${name}`, type },
    change: { actions: ['update'], before: { [name]: '1' }, after: { [name]: '2' }, after_unknown: {} },
  });
  const plan = { resource_changes: [change(attribute), change('max_ttl')] };
  const { permissions } = review([stackNamed('vault')], planned({ 'dev-vault': plan }));
  expect(permissions.map(({ text }) => text)).toEqual([`${type} changes its ${attribute}`]);
});

test('a comment that would be too long loses details, and no decision', () => {
  const [first] = planOf('seal').resource_changes!;
  const many = Array.from({ length: 300 }, (_, index) => ({
    ...first!,
    address: `aws_kms_alias.gone-${index}_00000000`,
  }));
  const added = Array.from({ length: 2000 }, (_, index) => ({
    ...first!,
    address: `aws_kms_alias.new-${index}_00000000`,
    change: { ...first!.change, actions: ['create'] },
  }));
  const text = comment(review([seal], planned({ 'dev-seal': { resource_changes: [...many, ...added] } })));
  expect(Buffer.byteLength(text)).toBeLessThan(65_536);
  expect(text).toContain('`seal/gone-299`');
  expect(text).toContain('too long for a comment');
});

test('what an apply does beside the changes is said once for each stack', () => {
  const change = (address: string, actions: readonly string[], attribute: string): ResourceChange => ({
    ...{ address, type: address.split('.')[0]! },
    change: { actions, before: { [attribute]: '1' }, after: { [attribute]: '2' }, after_unknown: {} },
  });
  const plans = {
    'dev-cluster': ['a', 'b'].map((name) => change(`aws_eks_node_group.${name}`, ['update'], 'release_version')),
    'dev-vault-server': [change('helm_release.server_Release', ['update'], 'values')],
    'dev-tenant-shop': [change('vault_generic_endpoint.shop_kv_app--key_Metadata', ['delete'], 'path')],
  };
  const stacks = ['cluster', 'vault-server', 'tenant-shop'].map((part) => stackNamed(part));
  const outcomes = Object.entries(plans).map(
    ([name, resource_changes]) => [name, { plan: { resource_changes } }] as const,
  );
  const text = terminalText(review(stacks, new Map(outcomes)));
  expect(text).toContain('  cluster: all nodes of the changed groups are replaced, a third of a group at a time\n');
  expect(text).toContain(
    '  vault-server: Vault is deployed, not restarted. Next, run npx strongroom roll <environment>\n',
  );
  expect(text).toContain('  tenant-shop: the values of app/key stay in Vault\n');
  const scaled = { resource_changes: [change('aws_eks_node_group.a', ['update'], 'scaling_config')] };
  expect(review([stackNamed('cluster')], planned({ 'dev-cluster': scaled })).consequences).toEqual([]);
});

test('a new stack is said in a few lines, and how many permissions it has', () => {
  const [first] = planOf('seal').resource_changes!;
  const creating = (type: string, index: number) => ({
    ...{ type, address: `${type}.it${index}` },
    change: { ...first!.change, actions: ['create'] },
  });
  const created = Array.from({ length: 40 }, (_, index) => creating(index < 3 ? 'aws_iam_role' : 'aws_subnet', index));
  const text = terminalText(review([network], planned({ 'dev-network': { resource_changes: created } })));
  expect(text).toContain('network: is new, with 3 roles, policies and rules');
  expect(text).toContain('  + 37 aws_subnet');
  expect(text.split('\n').length).toBeLessThan(15);
});

test('a plan that only moves resources changes its stack, so that a pipeline applies it', () => {
  const change = { actions: ['no-op'], before: {}, after: {}, after_unknown: {} };
  const moved = { address: 'aws_vpc.network_39EEAA36', previous_address: 'aws_vpc.old', type: 'aws_vpc', change };
  const text = terminalText(review([network], planned({ 'dev-network': { resource_changes: [moved] } })));
  expect(text).toContain('1 of 1 stack changes');
  expect(text).toContain('→ network (aws_vpc)');
});
