import { armor, decrypt, decryptKey, enums, readMessage } from 'openpgp';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { recoveryShareName } from '../../../stacks/names';
import { awsAccessAs } from '../../clients/aws';
import type { Caller, Target } from '../../context';
import { sha256 } from '../../deploy/init/ceremony';
import { keyLimit, keysIn } from '../../deploy/init/openpgp-keys';
import { ShareStore } from '../../deploy/init/share-store';
import { type Input, readFileInput, textOf } from '../../input/read-input';
import { ownerHasShares, requireOwnVault } from '../../own-vault';
import { checkShare } from '../root/share-attempt';

export interface StoredShareOptions {
  readonly holder: string;
  /** Use the share of a rotation that is not complete. */
  readonly new?: boolean;
}

export interface EncryptedShare {
  /** Name of its secret in Secrets Manager. */
  readonly secret: string;
  /** In Base64. */
  readonly ciphertext: string;
}

/** Reads a holder's share with the holder's IAM role. @throws UserError if the share was changed. */
export async function readShare(target: Target, options: StoredShareOptions): Promise<EncryptedShare> {
  const { readerRoleArn } = holderNamed(target.environment, options.holder);
  const secret = recoveryShareName(target.environment.name, options.holder);
  const store = new ShareStore(awsAccessAs(target, readerRoleArn));
  const { ciphertext, version } = await store.read(secret, options.new ? 'AWSPENDING' : 'AWSCURRENT');
  if (sha256(ciphertext) === version) return { secret, ciphertext };
  throw new UserError(`The secret ${secret} was changed: it does not have the share that strongroom wrote.`);
}

/** Returns a share as input for gpg, with the checksum that its old versions require. */
export function armored({ ciphertext }: EncryptedShare): string {
  const bytes = new Uint8Array(Buffer.from(ciphertext, 'base64'));
  return armor(enums.armor.message, bytes, undefined, undefined, undefined, true);
}

/** Proves that the private key in the file `key` decrypts a holder's share. */
export async function verifyShare(
  context: Caller & Target,
  options: StoredShareOptions & { readonly key: string },
): Promise<EncryptedShare> {
  const privateKey = readFileInput(options.key, keyLimit);
  const { fingerprint } = holderNamed(context.environment, options.holder);
  const share = await readShare(context, options);
  const askPassphrase = () => context.io.askHidden(`Passphrase of ${options.key} (hidden): `);
  await checkDecryption(share.ciphertext, privateKey, fingerprint, askPassphrase);
  return share;
}

/** @throws UserError unless the holder exists, and the input has the form of a share. */
export function checkDecryptedShare({ environment }: Target, holder: string, share: Input): void {
  holderNamed(environment, holder);
  checkShare(textOf(share));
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

function holderNamed(environment: Environment, name: string): NonNullable<Environment['recovery']>['holders'][string] {
  requireOwnVault(environment, ownerHasShares);
  const holders = environment.recovery?.holders ?? {};
  if (Object.hasOwn(holders, name)) return holders[name]!;
  const names = Object.keys(holders).join(', ');
  throw new UserError(
    `${environment.name} has no holder '${name}'. ${names ? `Use one of ${names}.` : 'It has no holders at all.'}`,
  );
}
