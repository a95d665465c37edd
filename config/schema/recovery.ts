import { z } from 'zod';
import { roleArn, text } from '../../constructs/formats';
import type { Environment } from '../environment';
import { keyName, type Mistake } from './formats';

/** Shamir's algorithm numbers the shares with one byte. */
const MOST_SHARES = 255;

export const recovery = z.strictObject({
  /** Number of holders who have to act together. */
  threshold: z.int().min(2, { error: ({ input }) => `${input} would let one holder act alone. Use at least 2.` }),
  /** IAM role that runs the init ceremony. It can write shares, not read them. @default - `ceremony` of the organization */
  ceremonyRoleArn: roleArn.optional(),
  /** Holders of one recovery share each, by name. */
  holders: z.record(
    keyName(/^[a-z]([a-z0-9-]{0,28}[a-z0-9])?$/, 'a name for a holder. Use up to 30 lower-case letters, digits and -.'),
    z.strictObject({
      /** Fingerprint of the OpenPGP key that encrypts the share. @default - in a disposable environment, that of the key in `<holder>.asc` */
      fingerprint: text(
        /^[0-9A-F]{40}$/,
        'the fingerprint of an OpenPGP key. Write the 40 digits that gpg --fingerprint prints, without blanks.',
      ).optional(),
      /** The only IAM role that can read this share. @default - `shareHolder` of the organization */
      readerRoleArn: roleArn.optional(),
    }),
  ),
});

export function* recoveryMistakes({ disposable, production, recovery, seal }: Environment): Iterable<Mistake> {
  if (!recovery) {
    if (production && !seal.replicaOf) {
      yield ['recovery', 'is missing. Nobody could make a root token again: name the holders of recovery shares.'];
    }
    return;
  }
  const { threshold } = recovery;
  const holders = Object.entries(recovery.holders);
  if (seal.replicaOf) {
    yield [
      'recovery',
      `Vault is restored from '${seal.replicaOf}', whose holders keep their shares. Remove recovery here.`,
    ];
    return;
  }
  if (holders.length > MOST_SHARES) {
    yield ['recovery.holders', `${holders.length} holders are too many. Vault makes ${MOST_SHARES} shares at most.`];
  }
  if (threshold > holders.length) {
    yield [
      'recovery.threshold',
      `${threshold} is higher than the number of holders (${holders.length}). Lower it, or add holders.`,
    ];
  } else if (production && (threshold < 3 || threshold === holders.length)) {
    yield [
      'recovery.threshold',
      `${threshold} of ${holders.length} is not safe for production. Use at least 3, and more holders than that.`,
    ];
  }
  for (const [index, [name, { fingerprint }]] of holders.entries()) {
    const field = `recovery.holders.${name}.fingerprint`;
    if (!fingerprint && !disposable) yield [field, "is missing. Write the fingerprint of the holder's OpenPGP key."];
    const other = holders.slice(0, index).find(([, holder]) => fingerprint && holder.fingerprint === fingerprint)?.[0];
    if (other)
      yield [field, `'${fingerprint}' is also the key of ${other}, who would hold two shares. Use another key.`];
  }
}
