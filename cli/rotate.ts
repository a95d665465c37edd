import { synthesizeOne } from '../synth/synthesize';
import type { VaultClient } from './clients/vault';
import { connect } from './clients/vault-connection';
import {
  askedFields,
  type DeclaredSecret,
  declaredSecrets,
  generateValues,
  namedSecrets,
  type Outcome,
  outcomesOf,
  printOutcomes,
  readStatus,
  writeVersion,
} from './secrets';

interface RotateOptions {
  readonly secret?: readonly string[];
  readonly json?: boolean;
}

/** For a daily job: it fails while a secret is overdue that only a person can renew. */
export async function rotate(environment: string, { secret: paths, json }: RotateOptions): Promise<void> {
  const { stacks } = synthesizeOne(environment);
  const secrets = namedSecrets(environment, declaredSecrets(stacks), paths);
  const { vault } = await connect(stacks);
  const outcomes = await rotateOverdue(vault, secrets);
  printOutcomes(outcomes, json);
  if (outcomes.some(({ state, reason }) => reason && (state === 'overdue' || state === 'due soon'))) {
    console.error(`To enter new values: npx strongroom seed ${environment} --secret <path> --replace`);
  }
}

/**
 * Writes a new version of each overdue secret whose values Vault can generate. It has the declared fields only. Does not read any value.
 */
export function rotateOverdue(
  vault: VaultClient,
  secrets: readonly DeclaredSecret[],
  now = new Date(),
): Promise<readonly Outcome[]> {
  return outcomesOf(
    secrets,
    () => 'a policy that can rotate it, for example the policy of its rotation job',
    async (secret): Promise<Omit<Outcome, 'path'>> => {
      const { state, fields, version } = await readStatus(vault, secret, now);
      const asked = askedFields(fields).join(', ');
      if (asked && (state === 'overdue' || state === 'due soon')) {
        return { state, reason: `${secret.path} needs new values from a person: ${asked}` };
      }
      if (state !== 'overdue') return { state };
      const values = await generateValues(vault, fields, now);
      return { state: (await writeVersion(vault, secret, version, values)) ? 'rotated' : 'fresh' };
    },
  );
}
