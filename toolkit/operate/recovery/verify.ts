import { armor, decrypt, decryptKey, enums, readMessage } from 'openpgp';
import { askHidden } from '../../../cli/terminal/prompt';
import { UserError } from '../../../constructs/user-error';
import { recoveryShareName } from '../../../stacks/names';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { awsAccessAs } from '../../clients/aws';
import { sha256 } from '../../deploy/init/ceremony';
import { keyLimit, keysIn } from '../../deploy/init/openpgp-keys';
import { ShareStore } from '../../deploy/init/share-store';
import { type Input, KiB, readFileInput, readStandardInput, textOf } from '../../input/read-input';
import { ownerHasShares, requireOwnVault } from '../../own-vault';
import { checkShare } from '../root/share-attempt';

interface VerifyOptions {
  readonly holder: string;
  readonly key?: string;
  readonly ciphertext?: boolean;
  readonly shareFromStdin?: boolean;
  /** Use the share of a rotation that is not complete. */
  readonly new?: boolean;
}

export async function verify(name: string, options: VerifyOptions): Promise<void> {
  const { holder, key, ciphertext, shareFromStdin } = options;
  if ([key, ciphertext, shareFromStdin].filter(Boolean).length !== 1) {
    throw new UserError('Use exactly one of --key <file>, --ciphertext and --share-from-stdin.');
  }
  const share = shareFromStdin ? await readStandardInput({ bytes: 64 * KiB, of: 'a recovery share' }) : undefined;
  const privateKey = key ? readFileInput(key, keyLimit) : undefined;
  const { environment } = synthesizeOne(name);
  requireOwnVault(environment, ownerHasShares);
  const holders = environment.recovery?.holders ?? {};
  const found = holders[holder];
  if (!found) {
    const names = Object.keys(holders).join(', ');
    throw new UserError(
      `${name} has no holder '${holder}'. ${names ? `Use one of ${names}.` : 'It has no holders at all.'}`,
    );
  }
  if (share) {
    checkShare(textOf(share));
    console.log(`The input is a recovery share. gpg has decrypted it, so it is the one of '${holder}'.`);
    return;
  }
  const secret = recoveryShareName(name, holder);
  const store = new ShareStore(awsAccessAs(ambient(environment), found.readerRoleArn));
  const stored = await store.read(secret, options.new ? 'AWSPENDING' : 'AWSCURRENT');
  if (sha256(stored.ciphertext) !== stored.version) {
    throw new UserError(`The secret ${secret} was changed: it does not have the share that strongroom wrote.`);
  }
  if (!privateKey) {
    const bytes = new Uint8Array(Buffer.from(stored.ciphertext, 'base64'));
    // With the checksum that old versions of gpg require.
    process.stdout.write(armor(enums.armor.message, bytes, undefined, undefined, undefined, true));
    return;
  }
  const askPassphrase = () => askHidden(`Passphrase of ${key} (hidden): `);
  await checkDecryption(stored.ciphertext, privateKey, found.fingerprint, askPassphrase);
  console.log(`The secret ${secret} has the share that strongroom wrote, and this key decrypts it.`);
}

/**
 * Decrypts a share, and checks that it is one. Nothing else gets it.
 *
 * @param content Private keys, in any form that {@link keysIn} reads.
 * @param fingerprint Expected fingerprint of the key. @default - any key
 * @param askPassphrase Called if the key has a passphrase.
 * @throws UserError if the key is another one, the passphrase is wrong, or the share cannot be decrypted.
 */
export async function checkDecryption(
  ciphertext: string,
  content: Input | string,
  fingerprint: string | undefined,
  askPassphrase: () => Promise<string>,
): Promise<void> {
  const keys = (await keysIn(content)).filter((key) => key.isPrivate());
  const locked = keys.find((key) => key.getFingerprint().toUpperCase() === fingerprint) ?? keys[0];
  if (!locked) throw new UserError('The file has no private key. Export it with gpg --armor --export-secret-keys.');
  const actual = locked.getFingerprint().toUpperCase();
  if (fingerprint && actual !== fingerprint) {
    throw new UserError(`The file has the key ${actual}, but the share is encrypted for ${fingerprint}. Use that key.`);
  }
  const key = locked.isDecrypted()
    ? locked
    : await decryptKey({ privateKey: locked, passphrase: await askPassphrase() }).catch(() => {
        throw new UserError('The passphrase is wrong.');
      });
  const message = await readMessage({ binaryMessage: Buffer.from(ciphertext, 'base64') }).catch(() => {
    throw new UserError('The secret does not have an encrypted share.');
  });
  const { data } = await decrypt({ message, decryptionKeys: key }).catch(() => {
    const recipients = message.getEncryptionKeyIDs().map((id) => id.toHex());
    throw new UserError(`The key ${actual} cannot decrypt the share, which is encrypted for ${recipients.join(', ')}.`);
  });
  checkShare(String(data));
}
