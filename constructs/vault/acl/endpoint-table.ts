// Written by `npm run endpoints` from the OpenAPI document of Vault 2.0.1.

/** Endpoints of each type of mount, as `<capabilities>: <paths>;`. A write needs `create` only where it is listed. */
export const ENDPOINT_TABLE: Readonly<Record<string, string>> = {
  sys: `
    create read update delete sudo: raw/*;
    list: policies/acl policies/egp policies/password policies/rgp policy quotas/lease-count
      quotas/rate-limit version-history well-known;
    list sudo: config/oauth-resource-server config/ui/headers leases/lookup/* plugins/catalog/+
      plugins/runtimes/catalog raw/*;
    read: auth billing/overview config/state/sanitized experiments ha-status host-info in-flight-req
      key-status leases/count license/status locked-users metrics monitor mounts plugins/catalog
      plugins/pins plugins/reload/backend/status plugins/runtimes/catalog policies/password/+/generate
      policy remount/status/+ well-known well-known/+;
    read delete: rekey/backup rekey/recovery-key-backup;
    read sudo: audit config/auditing/request-headers leases;
    read update: config/group-policy-application mounts/+/tune mounts/auth/+/tune quotas/config
      rotate/config sealwrap/rewrap;
    read update delete: config/control-group generate-root generate-root/attempt loggers loggers/+
      mounts/* plugins/pins/+/+ policies/acl/+ policies/egp/+ policies/password/+ policies/rgp/+
      policy/+ quotas/lease-count/+ quotas/rate-limit/+ rekey-recovery-key/init
      rekey-recovery-key/verify rekey/init rekey/verify;
    read update delete sudo: auth/* config/auditing/request-headers/+ config/cors
      config/oauth-resource-server/+ config/ui/headers/+ plugins/catalog/+ plugins/catalog/+/+
      plugins/runtimes/catalog/+/+;
    read update sudo: auth/+/tune;
    unauthenticated: decode-token health init leader seal-status unseal wrapping/lookup;
    update: audit-hash/* capabilities capabilities-accessor capabilities-self config/reload/+
      control-group/authorize control-group/request generate-root/update leases/lookup leases/renew
      leases/renew/* leases/revoke leases/revoke/* leases/tidy locked-users/+/unlock/+
      plugins/reload/+/+ plugins/reload/backend rekey-recovery-key/update rekey/update renew renew/*
      revoke revoke/* tools/hash tools/hash/+ tools/random tools/random/+ tools/random/+/+
      wrapping/rewrap wrapping/unwrap wrapping/wrap;
    update delete sudo: audit/*;
    update sudo: leases/revoke-force/* leases/revoke-prefix/* remount reporting/scan revoke-force/*
      revoke-prefix/* rotate seal step-down;`,
  identity: `
    create read update delete: oidc/assignment/+ oidc/client/+ oidc/key/+ oidc/provider/+ oidc/role/+
      oidc/scope/+;
    list: alias/id entity-alias/id entity/id entity/name group-alias/id group/id group/name
      oidc/assignment oidc/client oidc/key oidc/provider oidc/role oidc/scope persona/id;
    read: oidc/token/+;
    read update: oidc/config oidc/provider/+/authorize oidc/provider/+/userinfo;
    read update delete: alias/id/+ entity-alias/id/+ entity/id/+ entity/name/+ group-alias/id/+
      group/id/+ group/name/+ persona/id/+;
    unauthenticated: oidc/+/.well-known/keys oidc/+/.well-known/openid-configuration
      oidc/.well-known/keys oidc/.well-known/openid-configuration oidc/provider/+/.well-known/keys
      oidc/provider/+/.well-known/openid-configuration oidc/provider/+/token;
    update: alias entity entity-alias entity/batch-delete entity/merge group group-alias lookup/entity
      lookup/group oidc/introspect oidc/key/+/rotate persona;`,
  'auth/token': `
    create read update delete: roles/+;
    list: roles;
    list sudo: accessors;
    read update: lookup lookup-self;
    update: create create-orphan create/+ lookup-accessor renew renew-accessor renew-self revoke
      revoke-accessor revoke-self tidy;
    update sudo: revoke-orphan;`,
  'auth/approle': `
    create read update delete: role/+;
    list: role role/+/secret-id;
    read: role/+/local-secret-ids;
    read update: role/+/role-id;
    read update delete: role/+/bind-secret-id role/+/bound-cidr-list role/+/period role/+/policies
      role/+/secret-id-bound-cidrs role/+/secret-id-num-uses role/+/secret-id-ttl
      role/+/token-bound-cidrs role/+/token-max-ttl role/+/token-num-uses role/+/token-ttl;
    unauthenticated: login;
    update: role/+/custom-secret-id role/+/secret-id role/+/secret-id-accessor/lookup
      role/+/secret-id/lookup tidy/secret-id;
    update delete: role/+/secret-id-accessor/destroy role/+/secret-id/destroy;`,
  'auth/jwt': `
    create read update delete: role/+;
    list: role;
    read update: config;
    unauthenticated: login oidc/auth_url oidc/callback;`,
  'auth/kubernetes': `
    create read update delete: role/+;
    list: role;
    read update: config;
    unauthenticated: login;`,
  'auth/userpass': `
    create read update delete: users/+;
    list: users;
    unauthenticated: login/+;
    update: users/+/password users/+/policies;`,
  aws: `
    create read update: config/root;
    list: roles static-roles;
    read: static-creds/+;
    read update: config/lease creds/+ sts/+;
    read update delete: roles/+ static-roles/+;
    update: config/rotate-root;`,
  database: `
    create read update delete: config/+ roles/+ static-roles/+;
    list: config roles static-roles;
    read: creds/+ static-creds/+;
    update: reload/+ reset/+ rotate-role/+ rotate-root/+;`,
  kv: `
    create read update patch delete: data/* metadata/*;
    list: metadata/*;
    read: subkeys/*;
    read update: config;
    update: delete/* destroy/* undelete/*;`,
  pki: `
    delete: eab/+;
    delete sudo: root;
    list: certs certs/revoked eab keys roles;
    read: crl/rotate crl/rotate-delta tidy-status;
    read update: config/auto-tidy config/cluster config/crl config/issuers config/keys config/urls;
    read update delete: key/+;
    read update patch delete: issuer/+ roles/+;
    unauthenticated: ca ca/pem ca_chain cert/+ cert/+/raw cert/+/raw/pem cert/ca_chain cert/crl
      cert/delta-crl crl crl/delta crl/delta/pem crl/pem issuer/+/crl issuer/+/crl/delta
      issuer/+/crl/delta/der issuer/+/crl/delta/pem issuer/+/crl/der issuer/+/crl/pem issuer/+/der
      issuer/+/json issuer/+/pem issuers ocsp ocsp/+;
    update: config/ca intermediate/cross-sign intermediate/generate/+ intermediate/set-signed issue/+
      issuer/+/issue/+ issuer/+/resign-crls issuer/+/revoke issuer/+/sign-intermediate
      issuer/+/sign-revocation-list issuer/+/sign-self-issued issuer/+/sign-verbatim
      issuer/+/sign-verbatim/+ issuer/+/sign/+ issuers/generate/intermediate/+ issuers/generate/root/+
      issuers/import/bundle issuers/import/cert keys/generate/exported keys/generate/internal
      keys/generate/kms keys/import revoke revoke-with-key root/generate/+ root/replace root/rotate/+
      root/sign-intermediate sign-verbatim sign-verbatim/+ sign/+ tidy tidy-cancel;
    update sudo: root/sign-self-issued;`,
  ssh: `
    delete: tidy/dynamic-keys;
    list: roles;
    read update delete: config/ca config/zeroaddress roles/+;
    unauthenticated: public_key verify;
    update: creds/+ issue/+ lookup sign/+;`,
  transit: `
    create update: encrypt/+;
    list: keys;
    read: backup/+ byok-export/+/+ byok-export/+/+/+ export/+/+ export/+/+/+ wrapping_key;
    read update: cache-config config/keys;
    read update delete: keys/+;
    update: datakey/+/+ decrypt/+ hash hash/+ hmac/+ hmac/+/+ keys/+/config keys/+/csr keys/+/import
      keys/+/import_version keys/+/rotate keys/+/set-certificate keys/+/trim random random/+ random/+/+
      restore restore/+ rewrap/+ sign/+ sign/+/+ verify/+ verify/+/+;`,
};
