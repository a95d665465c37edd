import type { Guardrail } from '../guardrail';

const unsafe = ['exportable', 'allow_plaintext_backup', 'deletion_allowed'];

export const transitKeys: Guardrail = {
  id: 'SR-VAULT-05',
  title: 'Transit keys cannot be exported or deleted',
  why: 'An exported key decrypts data without an audit log, and Vault cannot make the key private again. Deleting a key makes its data unreadable.',
  check: (stack) =>
    stack
      .resources('vault_transit_secret_backend_key')
      .flatMap((at) =>
        unsafe
          .filter((argument) => String(at.config[argument] ?? false) !== 'false')
          .map((argument) => ({ at, fix: `Set ${argument} to false.` })),
      ),
};
