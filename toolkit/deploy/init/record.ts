import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import { UserError } from '../../../constructs/user-error';
import { recoveryShareName } from '../../../stacks/names';
import type { VaultClient } from '../../clients/vault';
import { readHealth } from '../../clients/vault-connection';
import { printable } from '../../text';
import type { ShareStore } from './share-store';

const share = z.strictObject({
  holder: z.string(),
  /** Fingerprint of the holder's key. */
  fingerprint: z.string(),
  /** Ids of the holder's encryption keys. The share is encrypted with one of them. */
  encryptionKeyIds: z.array(z.string()),
  /** Name of the holder's secret in Secrets Manager. */
  secret: z.string(),
  /** SHA-256 of the ciphertext, in hexadecimal. */
  sha256: z.string(),
  /** The encrypted share in base64, until the secret has it. */
  ciphertext: z.string().optional(),
});

const schema = z.strictObject({
  environment: z.string(),
  address: z.string(),
  vaultVersion: z.string(),
  threshold: z.number(),
  /** Written before the request that initializes Vault. */
  begunAt: z.string(),
  /** Missing until Vault has answered that request. */
  shares: z.array(share).optional(),
  clusterId: z.string().optional(),
  /** Accessor of the latest root token. It identifies the token to those who can revoke it. */
  rootAccessor: z.string().optional(),
  configuredAt: z.string().optional(),
  /** The login that was tested, or the reason why none was. */
  login: z.union([z.strictObject({ proven: z.string() }), z.strictObject({ unproven: z.string() })]).optional(),
  rootRevokedAt: z.string().optional(),
  endedAt: z.string().optional(),
});

/** Progress of the ceremony of one environment. It has no secrets: each share is encrypted with the key of its holder. */
export type CeremonyRecord = z.infer<typeof schema>;
export type ShareRecord = z.infer<typeof share>;

/** File with the record of a ceremony. After an interruption, the ceremony continues from it. */
export class RecordFile {
  constructor(readonly path: string) {}

  read(): CeremonyRecord | undefined {
    if (!existsSync(this.path)) return undefined;
    try {
      return schema.parse(JSON.parse(readFileSync(this.path, 'utf8')));
    } catch {
      throw new UserError(`${this.path} is not the record of a ceremony. Name another file with --record.`);
    }
  }

  /** Replaces the file. An interruption leaves either the old or the new one. */
  write(record: CeremonyRecord): void {
    mkdirSync(dirname(this.path), { recursive: true, mode: 0o700 });
    const temporary = `${this.path}.half`;
    writeFileSync(temporary, `${JSON.stringify(record, null, 2)}\n`, { mode: 0o600, flush: true });
    renameSync(temporary, this.path);
  }

  update(changes: Partial<CeremonyRecord>): CeremonyRecord {
    const record = { ...this.read()!, ...changes };
    this.write(record);
    return record;
  }

  /** Renames the record of a Vault that no longer exists. @returns the new path */
  archive(): string {
    const archived = `${this.path}.${new Date().toISOString().replace(/\D/g, '').slice(0, 14)}`;
    renameSync(this.path, archived);
    return archived;
  }
}

/** A Vault, and what belongs to its ceremony. */
export interface CeremonyTarget {
  readonly environment: string;
  readonly vault: VaultClient;
  readonly record: RecordFile;
  readonly store: Pick<ShareStore, 'version'>;
  readonly holders: readonly { readonly name: string }[];
}

/** Whether a ceremony has to start, has to continue, or has ended. */
export type Phase = 'new' | 'begun' | 'ended';

/**
 * Compares Vault with the record of its ceremony.
 *
 * @param startOver Accept the record of a Vault that no longer exists.
 * @throws UserError if the record belongs to another Vault or is missing, or if nobody has the shares of this Vault.
 */
export async function phaseOf(target: CeremonyTarget, startOver = false): Promise<Phase> {
  const { environment, vault, store, holders } = target;
  const { path } = target.record;
  const record = target.record.read();
  const { state, clusterId } = await readHealth(vault);
  const place = `Vault at ${vault.address}`;
  if (record && record.environment !== environment) {
    throw new UserError(
      `${path} is the record of '${record.environment}', not of '${environment}'. Name another file with --record.`,
    );
  }
  if (state === 'not initialized') {
    const seal = await vault.expect('GET', 'sys/seal-status');
    if (!seal.recovery_seal) {
      throw new UserError(`${place} has the seal '${printable(seal.type)}'. Configure automatic unsealing.`);
    }
    if (!record?.shares || startOver) return 'new';
    throw new UserError(
      `${place} is not initialized, but ${path} is the record of a Vault that was, on ${record.begunAt}. ` +
        `If that one no longer exists, create new shares for all holders: npx strongroom init ${environment} --start-over`,
    );
  }
  if (!record) {
    throw new UserError(
      `${place} is already initialized, but its record ${path} does not exist. ` +
        'If the ceremony started on another machine, copy its record here, or name it with --record.',
    );
  }
  if (!record.shares) {
    for (const { name } of holders) {
      const secret = recoveryShareName(environment, name);
      if (!(await store.version(secret))) continue;
      throw new UserError(
        `${place} was initialized from another machine: the secret ${secret} already has a share. Copy the record from there, ` +
          'or name it with --record. If there is none, and the share belongs to a Vault that no longer exists, delete the data of this one, ' +
          `and run npx strongroom init ${environment} --start-over.`,
      );
    }
    throw new UserError(
      `${place} is initialized, but its answer was lost, so that nobody has its shares or its root token. It is empty. ` +
        `Delete its data, and run npx strongroom init ${environment} again.`,
    );
  }
  if (record.clusterId && clusterId && record.clusterId !== clusterId) {
    throw new UserError(
      `${path} is the record of another Vault than the one at ${vault.address}. Name the right one with --record.`,
    );
  }
  return record.endedAt ? 'ended' : 'begun';
}
