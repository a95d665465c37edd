import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { awsAccessAs } from '../../clients/aws';
import type { EnvironmentContext } from '../../context';
import { confirmKeys, keyTable } from '../../deploy/init/confirm-keys';
import { readHolders } from '../../deploy/init/holder-keys';
import { ShareStore } from '../../deploy/init/share-store';
import type { Io } from '../../io';
import { ownerHasShares, requireOwnVault } from '../../own-vault';
import { collect } from '../root/collect';
import { connectForShares, type ShareOptions } from '../root/holder-login';
import { type Progress, replacesShares, ShareAttempt, verifiesNewShares } from '../root/share-attempt';
import { finishRotation, isPending, rotateShares, type ShareRotation } from './share-rotation';

type Recovery = NonNullable<Environment['recovery']>;

export interface ShareRotationOptions {
  readonly keys: string;
  readonly startOver?: boolean;
  readonly yes?: boolean;
}

export interface ShareRotationResult {
  /** Whether an interrupted rotation was completed, instead of a new one. */
  readonly resumed: boolean;
}

/** Replaces all recovery shares. */
export async function rotateRecoveryShares(
  context: EnvironmentContext,
  { keys, startOver, yes }: ShareRotationOptions,
): Promise<ShareRotationResult> {
  const { environment, io } = context;
  const { name } = environment;
  const recovery = recoveryOf(environment);
  const vault = await connectForShares(context);
  const rotation: ShareRotation = {
    environment: name,
    vault,
    store: new ShareStore(awsAccessAs(context, recovery.ceremonyRoleArn)),
    holders: await readHolders(recovery, keys),
    threshold: recovery.threshold,
    collect: (attempt, which) => {
      io.info(which === 'old' ? 'Old shares, to authorize the rotation:' : newShares(name));
      return collect(io, attempt, `recovery rotate ${name}`);
    },
  };
  const wasPending = await isPending(rotation);
  const current = await ShareAttempt.current(vault, replacesShares);
  if (startOver) await current?.cancel();
  else if (wasPending && !current && (await isPerhapsComplete(io))) {
    await finishRotation(rotation);
    return { resumed: true };
  }
  io.info(keyTable(rotation.holders));
  if (!yes) await confirmKeys(io, name, recovery.threshold, 'replace all recovery shares');
  await rotateShares(rotation);
  return { resumed: false };
}

function recoveryOf(environment: Environment): Recovery {
  requireOwnVault(environment, ownerHasShares);
  if (environment.recovery) return environment.recovery;
  throw new UserError(`${environment.name}: recovery is not set. Name the holders of the recovery shares there.`);
}

function newShares(name: string): string {
  return (
    'New shares, to prove that their holders can decrypt them. Each holder gets theirs with: ' +
    `npx strongroom recovery verify ${name} --new --holder <name> --ciphertext | gpg --decrypt`
  );
}

async function isPerhapsComplete(io: Io): Promise<boolean> {
  io.info('An earlier rotation was interrupted. If Vault got the last new share, the old shares are not valid.');
  return (await io.ask('Press Enter to start again with the old shares, or type new to give the new ones: ')) === 'new';
}

/** Gives a share to the rotation that another holder has started. */
export async function giveRotationShare(
  context: EnvironmentContext,
  { nonce, holder }: ShareOptions,
): Promise<Progress> {
  const { environment, io } = context;
  const recovery = recoveryOf(environment);
  const vault = await connectForShares(context, holder);
  const verification = await ShareAttempt.current(vault, verifiesNewShares);
  const isNew = verification?.nonce === nonce;
  const attempt = isNew ? verification : await ShareAttempt.join(vault, replacesShares, nonce);
  if (!isNew) refuseOtherKeys(environment.name, recovery, attempt);
  const progress = await attempt.progress();
  if (progress && progress.needed - progress.given === 1) {
    throw new UserError(
      'Only the last share is missing. Type it where the rotation was started: Vault answers it there.',
    );
  }
  const { given, needed } = await attempt.give(
    await io.askHidden(`Type your ${isNew ? 'new' : 'old'} share (hidden): `),
  );
  return { given, needed };
}

/** Whoever started a rotation with keys of their own would get all new shares. @throws UserError unless the keys are those of the environment. */
function refuseOtherKeys(name: string, recovery: Recovery, { fingerprints }: ShareAttempt): void {
  const holders = Object.values(recovery.holders).map(({ fingerprint }) => fingerprint);
  // Only disposable environments have holders without a fingerprint.
  if (holders.includes(undefined) || [...holders].sort().join() === [...fingerprints].sort().join()) return;
  throw new UserError(
    `The new shares are not encrypted for the holders of ${name}. Update your copy of its file. If it is up to date, do not give your share.`,
  );
}
