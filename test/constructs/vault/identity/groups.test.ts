import { AwsAuth } from '../../../../constructs/vault/auth/aws-auth';
import { AwsLogin } from '../../../../constructs/vault/auth/aws-login';
import { OidcAuth } from '../../../../constructs/vault/auth/oidc-auth';
import { GroupPolicy } from '../../../../constructs/vault/identity/group-policy';
import { PersonaGroup } from '../../../../constructs/vault/identity/persona-group';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const SSO =
  'arn:aws:iam::111122223333:role/aws-reserved/sso.amazonaws.com/eu-west-1/AWSReservedSSO_Dev_0123456789abcdef';

function persona(...ways: ('oidc' | 'aws')[]): Template {
  return Template.of((stack) => {
    const oidc = new OidcAuth(stack, 'oidc', { discoveryUrl: 'https://login.example.com' });
    const aws = new AwsAuth(stack, 'aws', { path: 'aws', region: 'eu-west-1', serverId: 'vault.example.com' });
    const developer = new Principal(stack, 'developer');
    new PersonaGroup(developer, {
      ...(ways.includes('oidc') && { oidc: { auth: oidc, group: 'Developers' } }),
      ...(ways.includes('aws') && { aws: new AwsLogin(developer, { auth: aws, iamRoles: [SSO] }) }),
    });
  });
}
const group = (template: Template, name: string) =>
  template.resources('vault_identity_group').find((candidate) => candidate['name'] === name);

test('the group of a persona has its name and policy', () => {
  expect(group(persona('oidc'), 'developer')).toMatchObject({ type: 'internal', policies: ['developer'] });
});

test('members of a group of the identity provider are in it', () => {
  const template = persona('oidc');
  const [id] = Object.entries(template.byId('vault_identity_group')).find(([, { type }]) => type === 'external')!;
  expect(group(template, 'developer-oidc')).not.toHaveProperty('policies');
  expect(template.resource('vault_identity_group_alias')).toMatchObject({
    name: 'Developers',
    canonical_id: `\${vault_identity_group.${id}.id}`,
    mount_accessor: expect.stringMatching(/^\$\{vault_jwt_auth_backend\..*\.accessor\}$/),
  });
  expect(group(template, 'developer')).toMatchObject({
    member_group_ids: [`\${vault_identity_group.${id}.id}`],
    member_entity_ids: [],
  });
});

test('people who log in with an IAM role are in it', () => {
  const template = persona('aws');
  expect(template.resource('vault_identity_entity_alias')).toMatchObject({
    name: expect.stringMatching(/^\$\{vault_aws_auth_backend_role\..*\.role_id\}$/),
    mount_accessor: expect.stringMatching(/^\$\{vault_auth_backend\..*\.accessor\}$/),
  });
  const [id] = Object.keys(template.byId('vault_identity_entity'));
  expect(group(template, 'developer')).toMatchObject({
    member_group_ids: [],
    member_entity_ids: [`\${vault_identity_entity.${id}.id}`],
  });
  expect(persona('aws', 'oidc').resources('vault_identity_group')).toHaveLength(2);
});

test('a group that nobody could be in is refused', () => {
  expect(() => persona()).toThrow('stack/developer/Group: Nobody could be in the group. Add oidc or aws.');
});

test('one group of the provider for two personas is refused', () => {
  expect(() =>
    Template.of((stack) => {
      const auth = new OidcAuth(stack, 'oidc', { discoveryUrl: 'https://login.example.com' });
      for (const name of ['admin', 'security']) {
        new PersonaGroup(new Principal(stack, name), { oidc: { auth, group: 'Admins' } });
      }
    }),
  ).toThrow("stack/security/Group: oidc.group: 'Admins' is the group of stack/admin/Group already.");
});

test('a tenant gives its policy to a persona without changing the group of the persona', () => {
  const template = Template.of((stack) => {
    new GroupPolicy(new Principal(stack, 'shop-developer'), { group: 'developer' });
  });
  expect(template.data('vault_identity_group')).toMatchObject([{ group_name: 'developer' }]);
  expect(template.resource('vault_identity_group')).toMatchObject({
    name: 'shop-developer-developer',
    policies: ['shop-developer'],
    member_group_ids: [expect.stringMatching(/^\$\{data\.vault_identity_group\..*\.id\}$/)],
  });
});

test('the login of another principal is refused', () => {
  Template.of((stack) => {
    const auth = new AwsAuth(stack, 'aws', { path: 'aws', region: 'eu-west-1', serverId: 'vault.example.com' });
    const [admin, developer] = [new Principal(stack, 'admin'), new Principal(stack, 'developer')];
    const aws = new AwsLogin(admin, { auth, iamRoles: [SSO] });
    expect(() => new PersonaGroup(developer, { aws })).toThrow(
      'stack/developer/Group: aws: stack/admin/Aws is the login of another principal. Give one of stack/developer.',
    );
  });
});
