import type { EngineKind } from '../kind';
import { unchanged } from '../local';
import { endpoints, readsFolders, update, writesFolders } from '../paths';
import type { FixedArguments } from '../resource';
import { engineRole } from '../roles';
import { addSecond, applyAsBreakGlass } from '../steps';

const certificate = ['common_name', 'key_type', 'key_bits', 'ttl', 'max_path_length', 'permitted_dns_domains'];

const generation: FixedArguments = {
  names: certificate,
  why: 'The value is in the certificate of the generation, which cannot change.',
  steps: [
    'Restore the value, and add a generation with another name and the new value.',
    'Make it the default, and retire the old generation.',
  ],
};

const switchOver = 'Make the new generation the default, and retire the old one.';

function removal(id: string): readonly string[] {
  return [
    'Wait until its last certificate has expired. Nobody can revoke one afterwards.',
    applyAsBreakGlass,
    `As break-glass, delete its private key: vault delete ${id.replace(/\/issuer\/([^/]+)$/, '/key/$1')}`,
  ];
}

export const pki: EngineKind = {
  type: 'pki',
  isLocal: true,
  planNeedsMount: true,
  resources: {
    vault_pki_secret_backend_acme_eab: { storesSecret: true },
    vault_pki_secret_backend_cert: { storesSecret: true },
    vault_pki_secret_backend_config_acme: {
      path: 'config/acme',
      local: (config) =>
        config['enabled'] === false ? { config } : { reason: 'ACME makes Vault call the hosts that it validates' },
    },
    vault_pki_secret_backend_config_auto_tidy: { path: 'config/auto-tidy', analysed: true, local: unchanged },
    vault_pki_secret_backend_config_ca: {},
    vault_pki_secret_backend_config_cluster: { path: 'config/cluster', analysed: true, local: unchanged },
    vault_pki_secret_backend_config_cmpv2: { path: 'config/cmpv2', enterprise: true },
    vault_pki_secret_backend_config_est: { path: 'config/est', enterprise: true },
    vault_pki_secret_backend_config_issuers: { path: 'config/issuers', local: unchanged },
    vault_pki_secret_backend_config_scep: { path: 'config/scep', enterprise: true },
    vault_pki_secret_backend_config_urls: { path: 'config/urls', analysed: true, local: unchanged },
    vault_pki_secret_backend_crl_config: { path: 'config/crl', analysed: true, local: unchanged },
    vault_pki_secret_backend_intermediate_cert_request: {
      path: 'key',
      name: 'key_name',
      noun: 'key',
      analysed: true,
      storesSecretUnless: { type: ['internal', 'existing', 'kms'] },
      fixed: [generation],
      removal,
      switchOver,
      local: unchanged,
    },
    // Certificates have no name. What they were made from identifies them.
    vault_pki_secret_backend_intermediate_set_signed: {
      path: 'imported',
      name: 'certificate',
      switchOver,
      local: (config, { text }) =>
        text('certificate').includes('-----BEGIN')
          ? { reason: 'an outside authority signed the key of the real Vault' }
          : { config },
    },
    vault_pki_secret_backend_issuer: {
      path: 'issuer',
      name: 'issuer_name',
      noun: 'issuer',
      // Without its issuer, no certificate can be revoked.
      protection: 'approval',
      removal,
      switchOver,
      local: unchanged,
    },
    vault_pki_secret_backend_key: {
      path: 'key',
      name: 'key_name',
      noun: 'key',
      analysed: true,
      storesSecretUnless: { type: ['internal', 'kms'] },
      local: unchanged,
    },
    vault_pki_secret_backend_role: {
      ...engineRole,
      leavesBehind: 'issued certificates, until they expire. Nobody can revoke them',
      local: unchanged,
    },
    vault_pki_secret_backend_root_cert: {
      identity: (read) => `${read('backend')}/root/${read(['issuer_name', 'common_name'])}`,
      noun: 'root authority',
      protection: 'prevent_destroy',
      storesSecretUnless: { type: ['internal', 'existing', 'kms'] },
      fixed: [
        {
          names: certificate,
          why: 'The value is in the certificate of the root authority, which cannot change.',
          steps: addSecond('root authority'),
        },
      ],
      local: unchanged,
    },
    vault_pki_secret_backend_root_sign_intermediate: {
      path: 'signed',
      name: 'csr',
      fixed: [generation],
      switchOver,
      local: unchanged,
    },
    vault_pki_secret_backend_sign: {},
  },
  escalations: {
    'sign a CA of its own, which can issue any certificate': update(
      ...['root/sign-intermediate', 'issuer/+/sign-intermediate', 'root/sign-self-issued', 'issuer/+/sign-self-issued'],
    ),
    'issue certificates for any name': update(
      ...['sign-verbatim', 'sign-verbatim/+', 'issuer/+/sign-verbatim', 'issuer/+/sign-verbatim/+'],
    ),
    'change the names that certificates can have': endpoints('update', 'patch')('roles/+'),
    'create or import a CA that others trust': update(
      ...['root/generate/+', 'root/rotate/+', 'issuers/generate/root/+', 'issuers/import/+'],
      ...['intermediate/set-signed', 'config/ca'],
    ),
  },
  rules: {
    read: {
      ...readsFolders('roles'),
      'config/+': ['read'],
      issuers: ['list'],
      'issuer/+': ['read'],
      keys: ['list'],
      'key/+': ['read'],
      'cert/+': ['read'],
    },
    write: {
      ...writesFolders('roles'),
      'config/+': ['create', 'update'],
      'issuers/generate/root/internal': ['update'],
      'issuers/generate/intermediate/internal': ['update'],
      'issuer/+/sign-intermediate': ['update'],
      'intermediate/set-signed': ['update'],
      // The provider changes an issuer with PATCH.
      'issuer/+': ['update', 'patch'],
    },
    repair: { 'issuer/+': ['delete'], 'key/+': ['delete'] },
  },
  imported: { items: 'roles', others: { issuers: 'Terraform cannot import an authority with its key.' } },
};
