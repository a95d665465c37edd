import { z } from 'zod';
import { roleArn, text } from '../../constructs/formats';
import { keyName } from './formats';

export const recovery = z.strictObject({
  /** Number of holders who have to act together, at least 2. Production needs at least 3, and more holders than this number. */
  threshold: z.int().min(2, { error: ({ input }) => `${input} would let one holder act alone. Use at least 2.` }),
  /** IAM role that runs the init ceremony. It can write shares, but not read them. @default - the role `roles.ceremony` */
  ceremonyRoleArn: roleArn.optional(),
  /** Holders of one recovery share each, by name. */
  holders: z.record(
    keyName(/^[a-z]([a-z0-9-]{0,28}[a-z0-9])?$/, 'a name for a holder. Use up to 30 lower-case letters, digits and -.'),
    z.strictObject({
      /**
       * Fingerprint of the OpenPGP key that encrypts the share: 40 hexadecimal digits, in upper case and without blanks.
       *
       * @default - **required**, except in a disposable environment, which uses the key in `<holder>.asc`
       */
      fingerprint: text(
        /^[0-9A-F]{40}$/,
        'the fingerprint of an OpenPGP key. Write the 40 digits that gpg --fingerprint prints, without blanks.',
      ).optional(),
      /** The only IAM role that can read this share. @default - the role `roles.shareHolder` */
      readerRoleArn: roleArn.optional(),
    }),
  ),
});
