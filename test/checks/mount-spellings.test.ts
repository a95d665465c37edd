// A mount gives the same results, whichever resource of the provider creates it.
import { tmpdir } from 'node:os';
import { TerraformResource, TerraformStack, Testing } from 'cdktf';
import { Escalations } from '../../checks/access/escalation';
import { loginsOf } from '../../checks/access/logins';
import { mountsOf } from '../../checks/access/mounts';
import { refusedResources } from '../../checks/changes/changed-resources';
import { entryOf } from '../../checks/changes/record';
import { dataSurvives, protectedTypes } from '../../checks/guardrails/rules/data-survives';
import { Acl } from '../../constructs/vault/acl/acl';
import { declaredIn } from '../../stacks/compliance-files';
import type { Block } from '../../synth/terraform-json';
import { consequencesOf } from '../../toolkit/review/plan/consequences';
import { findings, resource, stackOf } from './guardrails/findings';
import { dedicatedMounts } from './mount-resources';

function resultsOf(type: string, config: Block, at: string) {
  const stack = stackOf(resource(type, config));
  const recorded = { [stack.part]: { [`${type}.it`]: entryOf(stack, stack.allResources()[0]!) } };
  const refusals = (json: Block) =>
    refusedResources(recorded, [stackOf(json)]).map(({ problem, steps }) => [problem, ...steps].join(' '));
  const writer = new Acl([{ name: 'writer', rules: [{ path: `${at}/*`, capabilities: ['create', 'update'] }] }]);
  return {
    mount: mountsOf([stack]).at(-1),
    escalations: new Escalations(mountsOf([stack]), []).of(writer),
    findings: findings(dataSurvives, resource(type, config)).length,
    needsApproval: protectedTypes.includes(type),
    removed: refusals({}),
    replaced: refusals(resource(type, { ...config, local: true })),
    review: consequencesOf(stack.part, [{ type, action: 'delete', path: 'it', attributes: [] } as never]),
    compliance: expectedLogins((add) => add(type, config)),
  };
}

/** Returns the logins that the compliance job expects for some resources. */
function expectedLogins(build: (add: (type: string, config: Block) => TerraformResource) => unknown) {
  const stack = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');
  build((type, config) => {
    const added = new TerraformResource(stack, `r${stack.node.children.length}`, { terraformResourceType: type });
    for (const [name, value] of Object.entries(config)) added.addOverride(name, value);
    return added;
  });
  return declaredIn('prod', stack.node.findAll()).logins;
}

test.each(dedicatedMounts)(
  '$resource is protected and analysed like its generic spelling',
  ({ resource, type, argument, isAuth }) => {
    const at = isAuth ? 'auth/shop/x' : 'shop/x';
    const results = resultsOf(resource, { [argument]: '/shop/x/' }, at);
    expect(results).toEqual(resultsOf(isAuth ? 'vault_auth_backend' : 'vault_mount', { path: 'shop/x', type }, at));
    expect(results).toEqual({
      mount: { path: at, type },
      escalations: expect.arrayContaining([expect.objectContaining({ mounts: [at] })]),
      findings: 1,
      needsApproval: true,
      removed: [expect.stringContaining('It is removed.')],
      replaced: [expect.stringContaining('Terraform would replace it')],
      review: [expect.stringContaining('revokes')],
      compliance: isAuth ? { 'shop/x': {} } : {},
    });
  },
);

test('single sign-on has the type oidc in both spellings', () => {
  const config = { path: 'sso', type: 'oidc' };
  expect(resultsOf('vault_jwt_auth_backend', config, 'auth/sso')).toEqual(
    resultsOf('vault_auth_backend', config, 'auth/sso'),
  );
});

test.each([
  ['vault_mount', 'x'],
  ['vault_auth_backend', 'auth/x'],
])('a %s of an unknown type holds data, and its configuration can escalate', (type, at) => {
  const { escalations, findings, removed } = resultsOf(type, { path: 'x', type: 'constructor' }, at);
  expect([escalations.length > 0, findings, removed.length]).toEqual([true, 1, 1]);
});

test.each(['kv', 'kv-v1', 'kv-v2', 'generic'])('writing a secret named config to %s is no escalation', (type) => {
  expect(resultsOf('vault_mount', { path: 'x', type }, 'x').escalations).toEqual([]);
});

const ofRole = { token_policies: ['shop'] };
const ofGroup = { policies: ['shop'] };

test.each<[string, Block, string, object]>([
  ['vault_cert_auth_backend_role', { name: 'web', ...ofRole }, 'cert/certs/web', { cert: { web: ofRole } }],
  ['vault_cf_auth_backend_role', { mount: 'x', name: 'web', ...ofRole }, 'x/roles/web', { x: { web: ofRole } }],
  ['vault_gcp_auth_backend_role', { role: 'web', type: 'iam', ...ofRole }, 'gcp/role/web', { gcp: { web: ofRole } }],
  ['vault_oci_auth_backend_role', { backend: '/x/', name: 'web', ...ofRole }, 'x/role/web', { x: { web: ofRole } }],
  ['vault_saml_auth_backend_role', { path: 'x', name: 'web', ...ofRole }, 'x/role/web', { x: { web: ofRole } }],
  ['vault_ldap_auth_backend_group', { groupname: 'ops', ...ofGroup }, 'ldap/groups/ops', { ldap: { ops: ofGroup } }],
  ['vault_ldap_auth_backend_user', { username: 'al', ...ofGroup }, 'ldap/users/al', { ldap: { 'users/al': ofGroup } }],
  [
    'vault_okta_auth_backend_group',
    { path: 'x', group_name: 'ops', ...ofGroup },
    'x/groups/ops',
    { x: { ops: ofGroup } },
  ],
  [
    'vault_okta_auth_backend',
    { group: [{ group_name: 'ops', ...ofGroup }] },
    'okta/groups/ops',
    { okta: { ops: ofGroup } },
  ],
  [
    'vault_github_user',
    { user: 'al', ...ofGroup },
    'github/map/users/al',
    { github: { 'map/users/al': { value: 'shop' } } },
  ],
  [
    'vault_token_auth_backend_role',
    { role_name: 'ci', allowed_policies: ['shop'] },
    'token/roles/ci',
    { token: { ci: { allowed_policies: ['shop'] } } },
  ],
])('the access report and the compliance job find a %s where Vault has it', (type, config, path, expected) => {
  expect(loginsOf([stackOf(resource(type, config))]).map(({ at }) => at)).toEqual([`auth/${path}`]);
  expect(expectedLogins((add) => add(type, config))).toMatchObject(expected);
});

test('the compliance job gets the values of references, and no expression', () => {
  const logins = expectedLogins((add) => {
    const backend = add('vault_auth_backend', { type: 'cert' }).getStringAttribute('path');
    const policy = add('vault_policy', { name: 'shop' });
    add('vault_cert_auth_backend_role', {
      backend,
      name: 'web',
      token_policies: [policy.getStringAttribute('name')],
      token_ttl: policy.getNumberAttribute('unknown'),
    });
  });
  expect(logins).toEqual({ cert: { web: { ...ofRole, token_max_ttl: 0, token_period: 0 } } });
});
