// `access --live`, the compliance checks and `init` find the same differences in the same Vault.
import { tmpdir } from 'node:os';
import { TerraformResource, TerraformStack, Testing } from 'cdktf';
import { complianceChecks } from '../../../checks/compliance/checks';
import { ExistingAuth } from '../../../constructs/vault/auth/existing-auth';
import { declaredIn } from '../../../stacks/compliance-files';
import { undeclared } from '../../../toolkit/deploy/init/undeclared';
import { Identity } from '../../../toolkit/identity';
import { liveAccess } from '../../../toolkit/review/live/access';
import { testUnless } from '../../conditions';
import { FakeIo } from '../../context';
import { type DevVault, startDevVault, withoutVault } from '../../servers/dev-vault';
import { stackOf } from '../guardrails/findings';

const withVault = testUnless(withoutVault);

const policy = 'path "secret/data/a" { capabilities = ["read"] }';
const tokens = { token_policies: ['b', 'App', 'b'], token_ttl: 60 };
const policies = ['App'];
const user = { password: 'password-of-the-test', policies: 'b,App', token_ttl: '1h30m' };
const endpoint = (path: string, data_json: string) => ['vault_generic_endpoint', { path, data_json }] as const;

/** Each resource of the program, with the request that applies it. */
const resources: readonly (readonly [type: string, config: object, path: string, body: object])[] = [
  ['vault_policy', { name: 'App', policy }, 'sys/policies/acl/App', { policy }],
  ['vault_policy', { name: 'b', policy }, 'sys/policies/acl/b', { policy }],
  ['vault_policy', { name: 'computed', policy: `# \${var.note}\n${policy}` }, 'sys/policies/acl/computed', { policy }],
  ['vault_auth_backend', { type: 'userpass' }, 'sys/auth/userpass', { type: 'userpass' }],
  ['vault_ldap_auth_backend', { path: 'corp/ldap' }, 'sys/auth/corp/ldap', { type: 'ldap' }],
  ['vault_github_auth_backend', {}, 'sys/auth/github', { type: 'github' }],
  ['vault_approle_auth_backend_role', { backend: 'old', role_name: 'Job', ...tokens }, 'auth/old/role/Job', tokens],
  [
    'vault_ldap_auth_backend_group',
    { backend: 'corp/ldap', groupname: 'EU/Ops', policies },
    'auth/corp/ldap/groups/EU/Ops',
    { policies },
  ],
  [
    'vault_ldap_auth_backend_user',
    { backend: 'corp/ldap', username: 'al', policies },
    'auth/corp/ldap/users/al',
    { policies },
  ],
  ['vault_github_team', { team: 'dev', policies: ['b', 'App'] }, 'auth/github/map/teams/dev', { value: 'b,App' }],
  [
    'vault_token_auth_backend_role',
    { role_name: 'Batch', allowed_policies: policies },
    'auth/token/roles/Batch',
    { allowed_policies: policies },
  ],
  [...endpoint('auth/userpass/users/al', JSON.stringify(user)), 'auth/userpass/users/al', user],
  [...endpoint('auth/userpass/users/bo', '${var.user}'), 'auth/userpass/users/bo', user],
];

const program = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');
new ExistingAuth(program, 'old', { path: 'old', type: 'approle' });
for (const [index, [type, config]] of resources.entries()) {
  const resource = new TerraformResource(program, `r${index}`, { terraformResourceType: type });
  for (const [name, value] of Object.entries(config)) resource.addOverride(name, value);
}
const stack = stackOf(program.toTerraform(), 'vault');
const expectedJson = JSON.stringify(declaredIn('prod', program.node.findAll()));

let vault: DevVault;
const write = (path: string, body: object) => vault.root.expect('POST', path, { body });
beforeAll(async () => {
  if (withoutVault) return;
  vault = await startDevVault();
  await vault.root.expect('DELETE', 'sys/mounts/secret');
  await write('sys/auth/old', { type: 'approle' });
  for (const [, , path, body] of resources) await write(path, body);
}, 150_000);
afterAll(() => vault?.stop());

/** Returns the names of the objects that each of the three reports. */
async function reported() {
  const context = {
    identity: new Identity(vault.variables),
    io: new FakeIo(),
    environment: stack.environment,
    stacks: [stack],
  };
  const read = async (path: string) => {
    const { status, body } = await vault.root.call('GET', path);
    return status === 404 ? undefined : body;
  };
  const checks = [complianceChecks.policies, complianceChecks.logins];
  const findings = await Promise.all(checks.map(({ run }) => run(read, JSON.parse(expectedJson), new Date())));
  const names = (lines: readonly string[]) =>
    [
      ...new Set(lines.map((line) => line.replace(/^(policy |mount |sys\/policies\/acl\/)|[: ].*/g, '').toLowerCase())),
    ].sort();
  return {
    live: names((await liveAccess(context)).live!.differences!),
    compliance: names(findings.flatMap(({ verdict, found }) => (verdict === 'ok' ? [] : found.split(', ')))),
    init: names(await undeclared(vault.root, vault.variables.VAULT_TOKEN, stack)),
  };
}

test('the compliance job does not get the password of a user', () => {
  expect(expectedJson).not.toContain(user.password);
});

withVault('none reports a Vault that is as the program declares it', async () => {
  expect(await reported()).toEqual({ live: [], compliance: [], init: [] });
});

withVault('all report an object that was added by hand', async () => {
  const added = {
    'sys/policies/acl/mine': { policy },
    'sys/auth/Old': { type: 'userpass' },
    'auth/old/role/mine': tokens,
    'auth/corp/ldap/groups/al': { policies },
    'auth/github/map/users/dev': { value: 'b' },
    // Vault keeps the case of token roles, so this is a second one.
    'auth/token/roles/batch': { allowed_policies: policies },
    'auth/userpass/users/eve': user,
  };
  for (const [path, body] of Object.entries(added)) {
    await write(path, body);
    const names = [path.replace(/^sys\/(policies\/acl\/)?/, '').toLowerCase()];
    expect(await reported()).toEqual({ live: names, compliance: names, init: names });
    await vault.root.expect('DELETE', path);
  }
});

withVault('changed and deleted objects are reported alike, and init looks only for additions', async () => {
  await write('sys/policies/acl/app', { policy: policy.replace('read', 'update') });
  await vault.root.expect('DELETE', 'sys/policies/acl/b');
  await write('auth/old/role/job', { token_ttl: 61 });
  await write('auth/userpass/users/al', { token_policies: ['computed'] });
  await vault.root.expect('DELETE', 'auth/corp/ldap/groups/eu/ops');
  const names = ['app', 'auth/corp/ldap/groups/eu/ops', 'auth/old/role/job', 'auth/userpass/users/al', 'b'];
  expect(await reported()).toEqual({ live: names, compliance: names, init: [] });
});
