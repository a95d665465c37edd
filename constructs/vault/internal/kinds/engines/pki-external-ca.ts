import type { EngineKind } from '../kind';

export const pkiExternalCa: EngineKind = {
  type: 'pki-external-ca',
  mountArgument: 'mount',
  resources: {
    vault_pki_external_ca_secret_backend_acme_account: { writeOnlyArguments: ['eab_key'] },
    vault_pki_external_ca_secret_backend_order: {},
    vault_pki_external_ca_secret_backend_order_certificate: { storesSecret: true },
    vault_pki_external_ca_secret_backend_order_challenge_fulfilled: {},
    vault_pki_external_ca_secret_backend_role: { setsPermissions: true },
  },
};
