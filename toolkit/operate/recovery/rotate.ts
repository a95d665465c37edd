import { ask, askHidden } from '../../../cli/terminal/prompt';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { awsAccessAs } from '../../clients/aws';
import type { VaultClient } from '../../clients/vault';
import { checkUnsealed, reach } from '../../clients/vault-connection';
import { confirmKeys, keyTable } from '../../deploy/init/confirm-keys';
import { readHolders } from '../../deploy/init/holder-keys';
import { ShareStore } from '../../deploy/init/share-store';
import { ownerHasShares, requireOwnVault } from '../../own-vault';
import { collect } from '../root/collect';
import { checkShareOptions, logInAsHolder, type ShareOptions } from '../root/holder-login';
import { replacesShares, ShareAttempt, verifiesNewShares } from '../root/share-attempt';
import { finishRotation, isPending, rotateShares, type ShareRotation } from './share-rotation';

interface RotateOptions extends ShareOptions {
  readonly keys: string;
  readonly startOver?: boolean;
  readonly yes?: boolean;
}

export async function rotate(name: string, options: RotateOptions): Promise<void> {
  checkShareOptions(options);
  const { keys, share, holder, startOver, yes } = options;
  const { environment, stacks } = synthesizeOne(name);
  requireOwnVault(environment, ownerHasShares);
  const { recovery } = environment;
  if (!recovery) throw new UserError(`${name}: recovery is not set. Name the holders of the recovery shares there.`);
  const { vault } = reach(stacks);
  await checkUnsealed(vault);
  if (holder) await logInAsHolder(environment, stacks, vault, holder);
  if (share) return giveOwnShare(environment, vault, share);

  const rotation: ShareRotation = {
    environment: name,
    vault,
    store: new ShareStore(awsAccessAs(ambient(environment), recovery.ceremonyRoleArn)),
    holders: await readHolders(recovery, keys),
    threshold: recovery.threshold,
    collect: (attempt, which) => {
      console.error(which === 'old' ? 'Old shares, to authorize the rotation:' : newShares(name));
      return collect(attempt, `recovery rotate ${name}`);
    },
  };
  const wasPending = await isPending(rotation);
  const current = await ShareAttempt.current(vault, replacesShares);
  if (startOver) await current?.cancel();
  else if (wasPending && !current && (await isPerhapsComplete())) {
    await finishRotation(rotation);
    console.log('Vault accepts the new shares. The earlier rotation is complete.');
    return;
  }
  console.error(keyTable(rotation.holders));
  if (!yes) await confirmKeys(name, recovery.threshold, 'replace all recovery shares');
  await rotateShares(rotation);
  console.log('All recovery shares are replaced. The old ones are no longer valid.');
}

function newShares(name: string): string {
  return (
    'New shares, to prove that their holders can decrypt them. Each holder gets theirs with: ' +
    `npx strongroom recovery verify ${name} --new --holder <name> --ciphertext | gpg --decrypt`
  );
}

async function isPerhapsComplete(): Promise<boolean> {
  console.error('An earlier rotation was interrupted. If Vault got the last new share, the old shares are not valid.');
  return (await ask('Press Enter to start again with the old shares, or type new to give the new ones: ')) === 'new';
}

/** Gives a share to the rotation that another holder has started. */
async function giveOwnShare(environment: Environment, vault: VaultClient, nonce: string): Promise<void> {
  const verification = await ShareAttempt.current(vault, verifiesNewShares);
  const isNew = verification?.nonce === nonce;
  const attempt = isNew ? verification : await ShareAttempt.join(vault, replacesShares, nonce);
  if (!isNew) refuseOtherKeys(environment, attempt);
  const progress = await attempt.progress();
  if (progress && progress.needed - progress.given === 1) {
    throw new UserError(
      'Only the last share is missing. Type it where the rotation was started: Vault answers it there.',
    );
  }
  const { given, needed } = await attempt.give(await askHidden(`Type your ${isNew ? 'new' : 'old'} share (hidden): `));
  console.log(`${given} of ${needed} shares are given.`);
}

/** Whoever started a rotation with keys of their own would get all new shares. @throws UserError unless the keys are those of the environment. */
function refuseOtherKeys({ name, recovery }: Environment, { fingerprints }: ShareAttempt): void {
  const holders = Object.values(recovery!.holders).map(({ fingerprint }) => fingerprint);
  // Only disposable environments have holders without a fingerprint.
  if (holders.includes(undefined) || [...holders].sort().join() === [...fingerprints].sort().join()) return;
  throw new UserError(
    `The new shares are not encrypted for the holders of ${name}. Update your copy of its file. If it is up to date, do not give your share.`,
  );
}
