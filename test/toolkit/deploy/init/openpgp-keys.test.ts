import { generateKey } from 'openpgp';
import { keysIn } from '../../../../toolkit/deploy/init/openpgp-keys';

test.each([
  ['a comment in Latin-1', (text: string) => Buffer.from(text.replace('\n', '\nComment: Jürgen\n'), 'latin1')],
  ['lines that end with CR', (text: string) => Buffer.from(text.replaceAll('\n', '\r'))],
])('an armored key with %s is read', async (_, saved) => {
  const { publicKey } = await generateKey({ type: 'ecc', userIDs: [{ name: 'ann' }], format: 'object' });
  const keys = await keysIn({ name: 'ann.asc', bytes: saved(publicKey.armor()) });
  expect(keys.map((key) => key.getFingerprint())).toEqual([publicKey.getFingerprint()]);
});
