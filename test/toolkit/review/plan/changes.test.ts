import { terminalText } from '../../../../cli/review/plan-text';
import type { EnvironmentInput } from '../../../../config/environment';
import { synthesize } from '../../../../synth/synthesize';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Block } from '../../../../synth/terraform-json';
import type { Plan, ResourceChange } from '../../../../toolkit/clients/terraform';
import { comment } from '../../../../toolkit/review/plan/comment';
import { review } from '../../../../toolkit/review/plan/review';
import { synthesizedPlan } from '../../../../toolkit/review/plan/synthesized-plan';
import { hcl } from '../../../checks/access/sample-stacks';
import { SECRET } from '../../../cli/run-program';
import { smallProject, trial } from '../../../small-project';
import { stackNamed } from './plans';

const reviewOf = (stack: SynthesizedStack, plan: Plan) =>
  review([new SynthesizedStack({ ...stack, dependencies: [] }, stack.json)], new Map([[stack.name, { plan }]]));
const compared = (before: SynthesizedStack, now: SynthesizedStack) => reviewOf(now, synthesizedPlan(before, now));
const textOf = (...args: Parameters<typeof reviewOf>) => terminalText(reviewOf(...args)).replaceAll('\n    ', ' ');

describe('inside a Helm release', () => {
  const server = (vault: NonNullable<EnvironmentInput['vault']>) =>
    synthesize({ project: smallProject({ environments: [{ ...trial, vault }] }) }).stacks.find(
      ({ part }) => part === 'vault-server',
    )!;
  const [before, now] = [server({ nodes: 5, dataGiB: 10 }), server({ nodes: 3, dataGiB: 20 })];
  const release = now.resources('helm_release').find(({ config }) => config['name'] === 'vault')!;
  const [values = ''] = release.config['values'] as string[];
  const resolved = values.replace(/\$\{(aws_|data\.)[^}]+\}/g, SECRET);
  const update = (was: string, is?: string): Plan => ({
    resource_changes: [
      {
        ...{ address: release.address, type: 'helm_release' },
        change: {
          ...{ actions: ['update'], before: { values: [was] }, after: is ? { values: [is] } : {} },
          after_unknown: { values: is ? [false] : true },
        },
      },
    ],
  });

  test('the comparison with a branch has the nodes and the volumes of Vault', () => {
    const text = comment(compared(before, now));
    expect(text).toContain('- `Vault`: 5 nodes become 3\n');
    expect(text).toContain('- `Vault`: data volumes of 10Gi become 20Gi\n');
    expect(text).toMatch(
      /! server\/Release \(helm_release\): values: .*server.ha.replicas 5 → 3, .*server.ha.raft.config/,
    );
    expect(text).toContain('resources.Certificate/vault-server.spec.dnsNames');
  });

  test.each([
    ['known', resolved],
    ['known after the apply', undefined],
  ])('a plan has the version of Vault, and nothing that stays, if the values are %s', (_, after) => {
    const text = textOf(now, update(resolved.replace(/tag: "[^"]+"/, 'tag: "1.21.4"'), after));
    expect(text).toMatch(/Vault: version 1\.21\.4 becomes 2\.\d+\.\d+$/m);
    expect(text).toMatch(/\(helm_release\): values: server.image.tag 1\.21\.4 → [\d.]+$/m);
  });

  test.each([
    ['a value of the state', resolved.replace(/tag: "[^"]+"/, `tag: "${SECRET}"`), resolved, 'server.image.tag'],
    ['a name of the state', resolved.replace('  image:\n', `$&    ${SECRET}: 1\n`), resolved, 'server.image'],
    [
      'a value that the program does not have',
      resolved,
      resolved.replace('replicas: 3', 'replicas: 7'),
      'server.ha.replicas',
    ],
  ])('%s is not shown', (_, was, is, name) => {
    expect(reviewOf(now, update(was, is)).stacks[0]!.changes[0]!.values).toEqual([{ name }]);
  });

  test('a state that is not YAML is not quoted', () => {
    expect(textOf(now, update(`{ ${SECRET}: [`, resolved))).toMatch(/\(helm_release\): values$/m);
  });
});

describe('moves and imports', () => {
  const mounts = (count: number, prefix: string, more: Block = {}) => {
    const ids = Array.from({ length: count }, (_, index) => [`${prefix}${index}`, { path: `kv${index}`, type: 'kv' }]);
    return stackNamed('tenant-shop', { json: { resource: { vault_mount: Object.fromEntries(ids) }, ...more } });
  };
  const moving = (count: number) => {
    const moved = Array.from({ length: count }, (_, index) => ({
      from: `vault_mount.old${index}`,
      to: `vault_mount.new${index}`,
    }));
    return comment(compared(mounts(count, 'old'), mounts(count, 'new', { moved })));
  };

  test('a comparison with only moves is a change, and hundreds take one line', () => {
    expect(moving(2)).toMatch(/1 of 1 stack changes.*\| →2 \|.*\(vault_mount\)/s);
    const many = moving(300);
    expect(many).toMatch(/1 of 1 stack changes.*\| →300 \|.*> 300 resources in 1 stack only move/s);
    expect(many).not.toContain('vault_mount');
  });

  test('a comparison has an import, and not a new resource', () => {
    const now = mounts(2, 'kv', { import: [{ to: 'vault_mount.kv1', id: 'kv1' }] });
    expect(compared(mounts(1, 'kv'), now).stacks[0]!.changes.map(({ action }) => action)).toEqual(['import']);
  });

  test('an update says that its resource is imported or moved too', () => {
    const change = {
      actions: ['update'],
      before: { description: 'a' },
      after: { description: 'b' },
      after_unknown: {},
    };
    const resource_changes: ResourceChange[] = [
      { address: 'vault_mount.a', type: 'vault_mount', change: { ...change, importing: { id: SECRET } } },
      { address: 'vault_mount.b', previous_address: 'vault_mount.c', type: 'vault_mount', change },
    ];
    expect(textOf(mounts(0, ''), { resource_changes })).toMatch(
      /←1 ~2\n.*~ a \(vault_mount, imported\): description\n {2}~ b \(vault_mount, moved\): description$/s,
    );
  });
});

describe.each([true, false])('with token_no_default_policy = %s, a principal', (token_no_default_policy) => {
  const tenant = (policy?: string, role?: string) => {
    const login = { role_name: role, token_policies: [`\${vault_policy.${policy}.name}`], token_no_default_policy };
    const resource = {
      ...(policy && { vault_policy: { [policy]: { name: policy, policy: hcl({ 'kv/data/a': 'read' }) } } }),
      ...(role && { vault_kubernetes_auth_backend_role: { [role]: login } }),
    };
    return stackNamed('tenant-shop', { json: { resource } });
  };
  const login = 'b: a login at auth/kubernetes/role/b';
  const all = ['b: read on kv/data/a', login];

  test.each([
    ['is added', tenant(), tenant('b', 'b'), all, []],
    ['is deleted', tenant('a', 'a'), tenant(), [], ['a: all']],
    ['is renamed', tenant('a', 'a'), tenant('b', 'b'), all, ['a: all']],
    ['keeps its login, and its policy is renamed', tenant('a', 'a'), tenant('b', 'a'), [], []],
    ['gets its first login', tenant('b'), tenant('b', 'b'), [login], []],
    ['loses its last login', tenant('a', 'a'), tenant('a'), [], ['a: all']],
  ])('that %s gains and loses only its own access', (_, before, now, gained, lost) => {
    const { gains, lostAccess, accessUnknown } = compared(before, now);
    const lines = [gains, lostAccess].map((facts) => facts.map(({ subject, text }) => `${subject}: ${text}`));
    expect([...lines, accessUnknown]).toEqual([gained, lost, []]);
  });
});
