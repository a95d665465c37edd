import { createMessage, encrypt, generateKey, type PrivateKey } from 'openpgp';
import { checkDecryption } from '../../../../toolkit/operate/recovery/verify';
import { checkShare } from '../../../../toolkit/operate/root/share-attempt';
import { runProgram, SECRET } from '../../../cli/run-program';

const share = 'a1'.repeat(33);
const make = async (passphrase = '') => {
  const userIDs = [{ name: 'Ann' }];
  return (await generateKey({ type: 'ecc', curve: 'curve25519Legacy', userIDs, passphrase, format: 'object' }))
    .privateKey;
};
const encryptFor = async (key: PrivateKey, text = share) => {
  const message = await createMessage({ text });
  return Buffer.from(await encrypt({ message, encryptionKeys: key.toPublic(), format: 'binary' })).toString('base64');
};
const fingerprintOf = (key: PrivateKey) => key.getFingerprint().toUpperCase();
const noPassphrase = () => Promise.reject(new Error('asked for a passphrase'));

test('a holder can check a share with their key and its passphrase', async () => {
  const [open, locked] = [await make(), await make('correct')];
  await checkDecryption(await encryptFor(open), open.armor(), fingerprintOf(open), noPassphrase);
  await checkDecryption(await encryptFor(locked), locked.armor(), fingerprintOf(locked), async () => 'correct');
});

test('each reason why a share cannot be checked is reported, without the share', async () => {
  const [ann, bob, locked] = [await make(), await make(), await make('correct')];
  const check = (ciphertext: string, key: string, fingerprint?: string) =>
    checkDecryption(ciphertext, key, fingerprint, async () => 'wrong').then(
      () => 'none',
      ({ message }: Error) => message,
    );
  const ciphertext = await encryptFor(ann);
  expect(await check(ciphertext, 'no key')).toMatch(/^The file has no private key\./);
  expect(await check(ciphertext, bob.armor(), fingerprintOf(ann))).toBe(
    `The file has the key ${fingerprintOf(bob)}, but the share is encrypted for ${fingerprintOf(ann)}. Use that key.`,
  );
  expect(await check(ciphertext, bob.armor())).toContain('cannot decrypt the share, which is encrypted for');
  expect(await check(ciphertext, locked.armor())).toBe('The passphrase is wrong.');
  expect(await check('AAAA', ann.armor())).toBe('The secret does not have an encrypted share.');
  expect(await check(await encryptFor(ann, SECRET), ann.armor())).toBe(
    'This is not a recovery share. A share has 66 hexadecimal digits.',
  );
});

test.each<[options: readonly string[], input: string, status: number, output: string]>([
  [['--holder', 'admin', '--share-from-stdin'], `${share}\n`, 0, "so it is the one of 'admin'."],
  [['--holder', 'admin', '--share-from-stdin'], SECRET, 1, 'This is not a recovery share.'],
  [['--holder', 'admin'], '', 1, 'Use exactly one of --key <file>, --ciphertext and --share-from-stdin.'],
  [['--holder', 'eve', '--ciphertext'], '', 1, "dev has no holder 'eve'. Use one of admin, devops, security,"],
])(
  'recovery verify dev %j ',
  async (options, input, status, output) => {
    const result = await runProgram(['recovery', 'verify', 'dev', ...options], {}, input);
    expect(result.status).toBe(status);
    expect(result.stdout + result.stderr).toContain(output);
    expect(result.stdout + result.stderr).not.toContain(share);
  },
  60_000,
);

test('the key is found among several, in binary form', async () => {
  const keys = await Promise.all(['Ann', 'Bob'].map((name) => generateKey({ userIDs: [{ name }], format: 'object' })));
  const bytes = Buffer.concat(keys.map(({ privateKey }) => privateKey.write()));
  const bob = keys[1]!.privateKey;
  const checked = checkDecryption(await encryptFor(bob), { name: 'keys', bytes }, fingerprintOf(bob), noPassphrase);
  await expect(checked).resolves.toBeUndefined();
});

test('a share is read in each form that Vault prints', () => {
  const base64 = Buffer.from(share, 'hex').toString('base64');
  const forms = [share.toUpperCase(), base64, `\nRecovery Key 2: ${base64}\n`];
  expect(forms.map(checkShare)).toEqual([share, share, share]);
});

test('a share that is cut off, repeated or still encrypted is refused', async () => {
  const { privateKey } = await generateKey({ userIDs: [{ name: 'Ann' }], format: 'object' });
  const encrypted = await encryptFor(privateKey);
  expect(() => checkShare(share.slice(0, 44))).toThrow('A share has 66 hexadecimal digits.');
  expect(() => checkShare(`${share}\n${share}`)).toThrow('it has several lines');
  expect(() => checkShare(encrypted)).toThrow('This share is still encrypted.');
});
