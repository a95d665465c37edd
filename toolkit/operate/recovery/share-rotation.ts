import { UserError } from '../../../constructs/user-error';
import { recoveryShareName } from '../../../stacks/names';
import type { VaultClient } from '../../clients/vault';
import { checkRecipient, sha256 } from '../../deploy/init/ceremony';
import type { Holder } from '../../deploy/init/holder-keys';
import { type ShareStore, untilStored } from '../../deploy/init/share-store';
import type { collect as collectShares } from '../root/collect';
import { ShareAttempt, verifiesNewShares } from '../root/share-attempt';

export interface ShareRotation {
  readonly environment: string;
  readonly vault: VaultClient;
  readonly store: Pick<ShareStore, 'version' | 'write' | 'promote'>;
  /** Everyone who gets a new share. */
  readonly holders: readonly Holder[];
  /** Number of new shares that can generate a root token. */
  readonly threshold: number;
  /** Collects shares until Vault has enough. Returns its answer to the last one, or undefined if the attempt has ended elsewhere. */
  readonly collect: (attempt: ShareAttempt, which: 'old' | 'new') => ReturnType<typeof collectShares>;
}

/**
 * Replaces all recovery shares. The old ones stay valid until enough holders have given their new ones, which proves that they can decrypt
 * them. So an interrupted rotation can start again at any time.
 *
 * @throws UserError that says which shares are valid.
 */
export async function rotateShares(rotation: ShareRotation): Promise<void> {
  const { environment, vault, store, holders, collect } = rotation;
  const attempt = await start(rotation);
  try {
    const answer = await collect(attempt, 'old');
    if (!answer) throw new UserError('The attempt was cancelled, or Vault has a new leader.');
    const shares = holders.map(({ name, encryptionKeyIds }, index) => ({
      ...{ holder: name, encryptionKeyIds, secret: recoveryShareName(environment, name) },
      // Vault answers in the order of the keys.
      ciphertext: String(answer.keys_base64[index]),
    }));
    await Promise.all(shares.map(checkRecipient));
    for (const { secret, ciphertext } of shares) {
      const version = sha256(ciphertext);
      await store.write(secret, ciphertext, version, 'AWSPENDING');
      await untilStored(store, { secret, version, stage: 'AWSPENDING' });
    }
    // After a wrong share, Vault discards all new ones, and continues with another nonce.
    while (!(await collect(await ShareAttempt.join(vault, verifiesNewShares), 'new')));
  } catch (error) {
    const isCancelled = await attempt.cancel().catch(() => false);
    const { message } = error as Error;
    throw new UserError(
      isCancelled
        ? `${message} The old shares stay valid.`
        : `${message} If Vault got the last new share, the new shares are valid, otherwise the old ones. Run this command again.`,
      { cause: error },
    );
  }
  await promote(rotation);
}

/** Whether an earlier rotation has stored shares that are not the current ones. */
export async function isPending({ environment, store, holders }: ShareRotation): Promise<boolean> {
  const found = await Promise.all(
    holders.map(async ({ name }) => {
      const secret = recoveryShareName(environment, name);
      const pending = await store.version(secret, 'AWSPENDING');
      return pending !== undefined && pending !== (await store.version(secret));
    }),
  );
  return found.includes(true);
}

/** Makes the new shares of an interrupted rotation the current ones, after Vault has accepted them. */
export async function finishRotation(rotation: ShareRotation): Promise<void> {
  const attempt = await start(rotation);
  try {
    if (!(await rotation.collect(attempt, 'new')))
      throw new UserError('The attempt was cancelled, or Vault has a new leader.');
  } finally {
    await attempt.cancel();
  }
  await promote(rotation);
}

function start({ vault, holders, threshold }: ShareRotation): Promise<ShareAttempt> {
  return ShareAttempt.replaceShares(
    vault,
    holders.map(({ publicKey }) => publicKey),
    threshold,
  );
}

async function promote({ environment, store, holders }: ShareRotation): Promise<void> {
  for (const { name } of holders) await store.promote(recoveryShareName(environment, name));
}
