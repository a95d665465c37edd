import type { VaultClient } from '../../clients/vault';
import { connectToVault } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import { reasons } from './secret-status';
import {
  askedFields,
  type DeclaredSecret,
  declaredSecrets,
  generateValues,
  namedSecrets,
  type Outcome,
  outcomesOf,
  readStatus,
  writeVersion,
} from './secrets';

export interface RotateOptions {
  /** Paths of the secrets. @default - all */
  readonly secret?: readonly string[];
}

export interface RotateResult {
  readonly outcomes: readonly Outcome[];
  /** Paths of the secrets that are due, and that only a person can renew. */
  readonly needingPerson: readonly string[];
}

const needsPerson = 'needs new values from a person';

/** Rotates the overdue secrets of an environment. */
export async function rotate(context: EnvironmentContext, { secret: paths }: RotateOptions): Promise<RotateResult> {
  const secrets = namedSecrets(context.environment.name, declaredSecrets(context.stacks), paths);
  const { vault } = await connectToVault(context);
  const outcomes = await rotateOverdue(vault, secrets);
  const needingPerson = outcomes.filter(({ reason }) => reason?.includes(needsPerson)).map(({ path }) => path);
  return { outcomes, needingPerson };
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
