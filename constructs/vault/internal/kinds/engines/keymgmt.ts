import type { EngineKind } from '../kind';

export const keymgmt: EngineKind = {
  type: 'keymgmt',
  enterprise: true,
  mountArgument: 'mount',
  resources: {
    vault_keymgmt_aws_kms: {},
    vault_keymgmt_azure_kms: {},
    vault_keymgmt_distribute_key: {},
    vault_keymgmt_gcp_kms: {},
    vault_keymgmt_key: {},
    vault_keymgmt_key_rotate: {},
    vault_keymgmt_replicate_key: {},
  },
};
