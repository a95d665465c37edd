import { UserError } from '../../constructs/user-error';
import { KiB, readStandardInput } from '../../toolkit/input/read-input';
import {
  giveRotationShare,
  rotateRecoveryShares,
  type ShareRotationOptions,
} from '../../toolkit/operate/recovery/rotate';
import {
  armored,
  checkDecryptedShare,
  readShare,
  type StoredShareOptions,
  verifyShare,
} from '../../toolkit/operate/recovery/verify';
import { environmentContext } from '../context';
import { checkShareFlags, type ShareFlags } from './share-flags';

interface VerifyFlags extends StoredShareOptions {
  readonly key?: string;
  readonly ciphertext?: boolean;
  readonly shareFromStdin?: boolean;
}

export async function verifyCommand(name: string, flags: VerifyFlags): Promise<void> {
  const { holder, key, ciphertext, shareFromStdin } = flags;
  if ([key, ciphertext, shareFromStdin].filter(Boolean).length !== 1) {
    throw new UserError('Use exactly one of --key <file>, --ciphertext and --share-from-stdin.');
  }
  if (shareFromStdin) {
    const share = await readStandardInput({ bytes: 64 * KiB, of: 'a recovery share' }, process.stdin);
    checkDecryptedShare(environmentContext(name), holder, share);
    console.log(`The input is a recovery share. gpg has decrypted it, so it is the one of '${holder}'.`);
  } else if (key) {
    const { secret } = await verifyShare(environmentContext(name), { ...flags, key });
    console.log(`The secret ${secret} has the share that strongroom wrote, and this key decrypts it.`);
  } else {
    process.stdout.write(armored(await readShare(environmentContext(name), flags)));
  }
}

export async function rotateCommand(name: string, flags: ShareRotationOptions & ShareFlags): Promise<void> {
  checkShareFlags(flags);
  const context = environmentContext(name);
  if (flags.share) {
    const { given, needed } = await giveRotationShare(context, { nonce: flags.share, holder: flags.holder });
    console.log(`${given} of ${needed} shares are given.`);
    return;
  }
  const { resumed } = await rotateRecoveryShares(context, flags);
  console.log(
    resumed
      ? 'Vault accepts the new shares. The earlier rotation is complete.'
      : 'All recovery shares are replaced. The old ones are no longer valid.',
  );
}
