import type { VaultClient } from '../../clients/vault';
import { connectToVault } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import { type DeclaredSecret, declaredSecrets, type Outcome, outcomesOf, readStatus } from './secrets';

/** Returns the age of each secret of an environment. */
export async function rotation(context: EnvironmentContext): Promise<{ readonly outcomes: readonly Outcome[] }> {
  const { vault } = await connectToVault(context);
  return { outcomes: await readAges(vault, declaredSecrets(context.stacks)) };
}

/** Reads the metadata of the secrets and the names of their fields, not their values. */
export function readAges(vault: VaultClient, secrets: readonly DeclaredSecret[], now = new Date()) {
  return outcomesOf(
    secrets,
    () => "the persona 'auditor'",
    async (secret) => {
      const { fields, version, writtenAt, ...age } = await readStatus(vault, secret, now);
      return age;
    },
  );
}
