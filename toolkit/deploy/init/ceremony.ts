import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { readMessage } from 'openpgp';
import { compareVersions } from '../../../config/compare-versions';
import { UserError } from '../../../constructs/user-error';
import { recoveryShareName } from '../../../stacks/names';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { lookUpSelf, revokeAllRootTokens, revokeRootToken } from '../../operate/root/root-token';
import { poll } from '../../poll';
import { printable } from '../../text';
import type { Holder } from './holder-keys';
import { type CeremonyRecord, type CeremonyTarget, phaseOf, type ShareRecord } from './record';
import { type ShareStore, untilStored } from './share-store';

/** The steps of a ceremony, in their order. */
export const steps = {
  initialize: 'initialize Vault, with an encrypted recovery share for each holder',
  store: 'store each share in the secret of its holder',
  configure: 'configure Vault, with one terraform apply that gets the root token',
  prove: 'test a login that can repair Vault without a root token',
  revoke: 'revoke all root tokens, and verify that none is valid',
} as const;
export type Step = keyof typeof steps;

export interface Ceremony extends CeremonyTarget {
  readonly holders: readonly Holder[];
  /** Number of shares that can generate a root token. */
  readonly threshold: number;
  readonly store: Pick<ShareStore, 'version' | 'write'>;
  /** Vault token to continue with after an interruption. @default - only steps that need no token are done then */
  readonly token?: string | undefined;
  /** Configures Vault: first the audit devices, last the logins. It must keep the root token in memory. */
  readonly configure: (rootToken: string) => Promise<void>;
  /** Tests a login. Returns the reason if none can be tested, and the caller accepted that. */
  readonly proveLogin: () => Promise<NonNullable<CeremonyRecord['login']>>;
  /** Called before each step. */
  readonly onStep?: (step: Step) => void | Promise<void>;
  /** Whether to retry a failed step, while this process still has the root token. @default - steps are not retried */
  readonly retry?: (error: Error) => Promise<boolean>;
  /** Aborted when this process has to end. The root token is then revoked instead of used. */
  readonly interrupted?: AbortSignal;
}

/**
 * Initializes Vault, so that nobody ever has its root token.
 *
 * The record is written after each step, and the next run continues from it. Only this process has the root token. It revokes the token
 * before it ends. If it is killed, the next run finds and revokes the token.
 *
 * @throws UserError that says how to continue.
 */
export async function holdCeremony(ceremony: Ceremony): Promise<CeremonyRecord> {
  const { vault, record, token } = ceremony;
  const phase = await phaseOf(ceremony);
  if (phase === 'ended') return record.read()!;
  if (phase === 'new') return start(ceremony);
  await storeShares(ceremony);
  const found = token && (await lookUpSelf(vault, token));
  if (!found || !(found.isRoot || record.read()!.configuredAt)) throw new UserError(howToContinue(record.read()!));
  if (found.isRoot) record.update({ rootAccessor: found.accessor });
  return finish(ceremony, token);
}

async function start(ceremony: Ceremony): Promise<CeremonyRecord> {
  const { environment, vault, threshold, holders, record } = ceremony;
  const vaultVersion = printable((await vault.health()).version);
  // Written before the request: if this fails, the shares could not be saved either.
  record.write({ environment, address: vault.address, vaultVersion, threshold, begunAt: now() });
  await ceremony.onStep?.('initialize');
  ceremony.interrupted?.throwIfAborted();
  const body = {
    recovery_shares: holders.length,
    recovery_threshold: threshold,
    recovery_pgp_keys: holders.map(({ publicKey }) => publicKey),
  };
  const answer = await vault.expect('PUT', 'sys/init', { body, seconds: 120 }).catch((error) => {
    // Vault refused, so that nothing has started. After a server error it may be initialized.
    if (error instanceof VaultRefusal && error.status < 500) rmSync(record.path);
    throw error;
  });
  const rootToken: string = answer.root_token;
  let accessor: string | undefined;
  try {
    // Vault answers in the order of the keys.
    const shares = holders.map(({ name, fingerprint, encryptionKeyIds }, index) => {
      const ciphertext = String(answer.recovery_keys_base64[index]);
      const secret = recoveryShareName(environment, name);
      const keys = { fingerprint, encryptionKeyIds: [...encryptionKeyIds] };
      return { holder: name, ...keys, secret, sha256: sha256(ciphertext), ciphertext };
    });
    record.update({ shares });
    await storeShares(ceremony);
    const clusterId = await untilActive(vault);
    ({ accessor } = await lookUpSelf(vault, rootToken));
    record.update({ clusterId, rootAccessor: accessor });
    return await finish(ceremony, rootToken);
  } catch (error) {
    const revocation = await revokeRootToken(vault, rootToken, accessor).then(
      () => 'Its root token is revoked.',
      ({ message }: Error) => message,
    );
    const saved = record.read();
    const sentences = [(error as Error).message, revocation, ...(saved?.shares ? [howToContinue(saved)] : [])];
    throw new UserError(sentences.join('\n'), { cause: error });
  }
}

/** Stores the shares that no secret has yet. This needs no Vault token. */
async function storeShares(ceremony: Ceremony): Promise<void> {
  const { store, record } = ceremony;
  const unsaved = () => (record.read()!.shares ?? []).filter(({ ciphertext }) => ciphertext !== undefined);
  if (unsaved().length === 0) return;
  await attempt(ceremony, 'store', async () => {
    await Promise.all(unsaved().map(checkRecipient));
    for (const { ciphertext, ...stored } of unsaved()) {
      const { secret, sha256: version } = stored;
      if ((await store.version(secret)) !== version) {
        await store.write(secret, ciphertext!, version);
        await untilStored(store, { secret, version });
      }
      record.update({ shares: record.read()!.shares!.map((one) => (one.secret === secret ? stored : one)) });
    }
  });
}

/** @throws UserError if a share is encrypted for anyone but its holder. */
export async function checkRecipient({
  holder,
  encryptionKeyIds,
  ciphertext = '',
}: Pick<ShareRecord, 'holder' | 'ciphertext'> & Pick<Holder, 'encryptionKeyIds'>): Promise<void> {
  const message = await readMessage({ binaryMessage: Buffer.from(ciphertext, 'base64') });
  const recipients = message.getEncryptionKeyIDs().map((id) => id.toHex());
  if (recipients.length === 1 && encryptionKeyIds.includes(recipients[0]!)) return;
  throw new UserError(
    `Vault encrypted the share of '${holder}' for the key ${recipients.join(', ')}, not for ${encryptionKeyIds.join(' or ')}.`,
  );
}

/** @param token A root token until Vault is configured, then any token that can revoke root tokens. */
async function finish(ceremony: Ceremony, token: string): Promise<CeremonyRecord> {
  const { vault, record } = ceremony;
  if (!record.read()!.configuredAt) {
    ceremony.interrupted?.throwIfAborted();
    await attempt(ceremony, 'configure', () => ceremony.configure(token));
    record.update({ configuredAt: now() });
  }
  if (!record.read()!.login) record.update({ login: await attempt(ceremony, 'prove', ceremony.proveLogin) });
  await attempt(ceremony, 'revoke', () => revokeAllRootTokens(vault, token));
  return record.update({ rootRevokedAt: now(), endedAt: now() });
}

async function attempt<Result>(ceremony: Ceremony, step: Step, work: () => Promise<Result>): Promise<Result> {
  for (;;) {
    await ceremony.onStep?.(step);
    try {
      return await work();
    } catch (error) {
      if (ceremony.interrupted?.aborted || !(await ceremony.retry?.(error as Error))) throw error;
    }
  }
}

function howToContinue(record: CeremonyRecord): string {
  const { environment, vaultVersion, threshold, configuredAt, rootAccessor } = record;
  if (configuredAt) {
    return (
      'Vault is configured. To finish, log in as break-glass or security, put the token into VAULT_TOKEN, and run ' +
      `npx strongroom init ${environment} again. It revokes the root token (accessor ${rootAccessor}) if that is still valid.`
    );
  }
  const ways = [
    `with ${threshold} holders, run: npx strongroom root generate ${environment} -- npx strongroom init ${environment}`,
    `delete the data of Vault, which is empty, and run: npx strongroom init ${environment} --start-over`,
  ];
  // From Vault 2.0 on, holders need a login as well, and only a complete apply creates one.
  if (compareVersions(vaultVersion, '2') >= 0) {
    ways[0] += ' (without a login, see docs/runbooks/no-login.md)';
    ways.reverse();
  }
  return `Vault is initialized but not configured, and nobody has its root token. Do one of these:\n- ${ways.join('\n- ')}`;
}

/** Waits until this node is active, as the first one is soon after its initialization. @returns the id of the cluster */
export async function untilActive(vault: VaultClient, seconds = 60): Promise<string> {
  const health = await poll(async () => {
    const found = await vault.health();
    return found.state === 'active' ? found : `it is ${found.state}`;
  }, seconds);
  if (typeof health !== 'string') return health.clusterId!;
  throw new UserError(`Vault was not active ${seconds} s after its initialization (${health}). Look at its log.`);
}

export function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function now(): string {
  return new Date().toISOString();
}
