import { UserError } from '../constructs/user-error';
import { synthesizeOne } from '../synth/synthesize';
import type { VaultClient } from './clients/vault';
import { connect } from './clients/vault-connection';
import {
  askedFields,
  type DeclaredSecret,
  declaredSecrets,
  generateValues,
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
  const declared = declaredSecrets(stacks);
  const unknown = paths?.find((path) => !declared.some((secret) => secret.path === path));
  if (unknown !== undefined) {
    throw new UserError(
      `--secret: no stack of ${environment} declares '${unknown}'. Write <mount>/<path>, for example ${declared[0]?.path}.`,
    );
  }
  const { vault } = await connect(stacks);
  const secrets = declared.filter(({ path }) => !paths || paths.includes(path));
  printOutcomes(await rotateOverdue(vault, secrets), json);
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
