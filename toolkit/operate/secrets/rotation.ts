import { synthesizeOne } from '../../../synth/synthesize';
import type { VaultClient } from '../../clients/vault';
import { connect } from '../../clients/vault-connection';
import { type DeclaredSecret, declaredSecrets, outcomesOf, printOutcomes, readStatus } from './secrets';

export async function rotation(environment: string, { json }: { readonly json?: boolean }): Promise<void> {
  const { stacks } = synthesizeOne(environment);
  const { vault } = await connect(stacks);
  const ages = await readAges(vault, declaredSecrets(stacks));
  printOutcomes(ages, json, { class: 'class', age: 'ageDays', max: 'limitDays' });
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
