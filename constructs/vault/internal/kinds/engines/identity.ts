import type { EngineKind } from '../kind';
import { unchanged } from '../local';
import { update } from '../paths';

export const identity: EngineKind = {
  type: 'identity',
  builtIn: true,
  mountArgument: '',
  resources: {
    vault_identity_entity: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/entity/name/${read('name')}`,
      noun: 'entity',
      local: unchanged,
    },
    // An entity has one alias for each auth method, and a group has one. Their names can change in place.
    vault_identity_entity_alias: {
      place: 'in object',
      argument: 'canonical_id',
      identity: (read) => `identity/entity-alias/${read('canonical_id')}/${read('mount_accessor')}`,
      local: unchanged,
    },
    vault_identity_entity_policies: { place: 'in object', argument: 'entity_id', local: unchanged },
    vault_identity_group: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/group/name/${read('name')}`,
      noun: 'group',
      analysed: true,
      local: unchanged,
    },
    vault_identity_group_alias: {
      place: 'in object',
      argument: 'canonical_id',
      identity: (read) => `identity/group-alias/${read('canonical_id')}`,
      analysed: true,
      claims: {
        names: ['name'],
        name: ({ facts }) =>
          typeof facts?.['name'] === 'string'
            ? `The group '${facts['name'].toLowerCase()}' of the identity provider`
            : undefined,
        steps: ['Remove the group from its old persona, and apply.', 'Give it to the new persona in a second change.'],
      },
      local: unchanged,
    },
    vault_identity_group_member_entity_ids: { place: 'in object', argument: 'group_id', local: unchanged },
    vault_identity_group_member_group_ids: { place: 'in object', argument: 'group_id', local: unchanged },
    vault_identity_group_policies: { place: 'in object', argument: 'group_id', analysed: true, local: unchanged },
    vault_identity_mfa_duo: {},
    vault_identity_mfa_login_enforcement: {},
    vault_identity_mfa_okta: {},
    vault_identity_mfa_pingid: { secretArguments: ['settings_file_base64'] },
    vault_identity_mfa_totp: {},
    vault_identity_oidc: { identity: () => 'identity/oidc/config' },
    vault_identity_oidc_assignment: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/assignment/${read('name')}`,
      noun: 'OIDC assignment',
    },
    vault_identity_oidc_client: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/client/${read('name')}`,
      noun: 'OIDC client',
      storesSecretUnless: { client_type: ['public'] },
    },
    vault_identity_oidc_key: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/key/${read('name')}`,
      noun: 'OIDC key',
    },
    vault_identity_oidc_key_allowed_client_id: { place: 'in object', argument: 'key_name' },
    vault_identity_oidc_provider: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/provider/${read('name')}`,
      noun: 'OIDC provider',
    },
    vault_identity_oidc_role: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/role/${read('name')}`,
      noun: 'OIDC role',
    },
    vault_identity_oidc_scope: {
      place: 'name',
      argument: 'name',
      identity: (read) => `identity/oidc/scope/${read('name')}`,
      noun: 'OIDC scope',
    },
  },
  escalations: {
    'attach policies to entities and groups, or join a group': update(
      ...['entity', 'entity/id/+', 'entity/name/+', 'entity/merge', 'entity-alias', 'entity-alias/id/+'],
      ...['group', 'group/id/+', 'group/name/+', 'group-alias', 'group-alias/id/+'],
    ),
  },
};
