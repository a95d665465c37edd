import type { EngineKind } from '../kind';
import { unchanged } from '../local';
import { readsFolders, update, writesFolders } from '../paths';
import { engineRole } from '../roles';
import { addSecond, applyAsBreakGlass } from '../steps';

export const ssh: EngineKind = {
  type: 'ssh',
  isLocal: true,
  defaultPath: 'ssh',
  resources: {
    vault_ssh_secret_backend_ca: {
      path: 'config/ca',
      protection: 'approval',
      fixed: [
        {
          names: ['key_type', 'key_bits', 'generate_signing_key'],
          why: 'Terraform would replace the CA, and no server would trust the new one.',
          steps: addSecond('secrets engine'),
        },
      ],
      removal: () => ['Remove its public key from TrustedUserCAKeys on each server.', applyAsBreakGlass],
      leavesBehind: 'signed SSH certificates, until they expire or their servers stop trusting the CA',
      local: unchanged,
    },
    vault_ssh_secret_backend_role: { ...engineRole, local: unchanged },
  },
  escalations: {
    'get SSH certificates for any account': update('roles/+'),
    'create or import an SSH CA that servers trust': update('config/ca'),
    'get one-time SSH passwords for any server': update('config/zeroaddress'),
  },
  rules: {
    read: { ...readsFolders('roles'), 'config/+': ['read'] },
    write: { ...writesFolders('roles'), 'config/+': ['update'] },
    repair: { 'config/+': ['delete'] },
  },
};
