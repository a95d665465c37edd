import { synthesizeOne } from '../../../synth/synthesize';
import type { VaultClient } from '../../clients/vault';
import { connect } from '../../clients/vault-connection';
import { reasons } from './secret-status';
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

const needsPerson = 'needs new values from a person';

/** For a daily job: it fails while a secret is overdue that only a person can renew. */
export async function rotate(environment: string, { secret: paths, json }: RotateOptions): Promise<void> {
  const { stacks } = synthesizeOne(environment);
  const secrets = namedSecrets(environment, declaredSecrets(stacks), paths);
  const { vault } = await connect(stacks);
  const outcomes = await rotateOverdue(vault, secrets);
  printOutcomes(outcomes, json);
  if (outcomes.some(({ reason }) => reason?.includes(needsPerson))) {
    console.error(`To enter new values: npx strongroom seed ${environment} --secret <path> --replace`);
  }
}

/**
 * Writes a new version of each overdue secret whose values Vault can generate. It has the declared fields only. Does not read any value.
 * A secret that someone has deleted stays deleted.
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
      const { state, fields, version, undeclared, reason } = await readStatus(vault, secret, now);
      const asked = askedFields(fields).join(', ');
      if (asked && (state === 'overdue' || state === 'due soon')) {
        return { state, ...reasons(`${secret.path} ${needsPerson}: ${asked}`, reason) };
      }
      if (state !== 'overdue') return { state, ...reasons(reason) };
      if (!(await writeVersion(vault, secret, version, await generateValues(vault, fields, now)))) {
        return { state: 'fresh' };
      }
      const dropped = `${secret.path} no longer has the undeclared fields of version ${version}`;
      return { state: 'rotated', ...reasons(undeclared && `${dropped}: ${undeclared.join(', ')}`) };
    },
  );
}
