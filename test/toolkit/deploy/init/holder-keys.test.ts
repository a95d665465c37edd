import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generateKey, type KeyOptions, type PrivateKey, type PublicKey, revokeKey } from 'openpgp';
import { checkKey, readHolders } from '../../../../toolkit/deploy/init/holder-keys';
import { savedAs } from '../../../cli/saved-as';

const curve: KeyOptions = { type: 'ecc', curve: 'curve25519Legacy', userIDs: [{ name: 'Ann' }] };
const longAgo = { date: new Date('2020-01-01'), keyExpirationTime: 86_400 };
const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
/** RSA keys take long to generate on a busy machine. */

const make = (options: Partial<KeyOptions> = {}) => generateKey({ ...curve, ...options, format: 'object' });
const fingerprintOf = (key: PublicKey) => key.getFingerprint().toUpperCase();
const check = (key: PublicKey | PrivateKey, fingerprint = fingerprintOf(key)) =>
  checkKey('ann', fingerprint, key.armor());

test('a Curve25519 key is accepted, with its user id and the ids of its encryption keys', async () => {
  const { publicKey } = await make();
  expect(await check(publicKey)).toEqual({
    name: 'ann',
    fingerprint: fingerprintOf(publicKey),
    owner: 'Ann',
    publicKey: Buffer.from(publicKey.write()).toString('base64'),
    encryptionKeyIds: [publicKey.getSubkeys()[0]!.getKeyID().toHex()],
  });
});

test('an RSA key with 3072 bits is accepted', async () => {
  const { publicKey } = await make({ type: 'rsa', rsaBits: 3072 });
  expect((await check(publicKey)).encryptionKeyIds).toHaveLength(1);
});

test.each<[what: string, options: Partial<KeyOptions>, reason: string]>([
  // Moves the cursor into the column of fingerprints.
  [
    'a user ID that writes over its fingerprint',
    { userIDs: [{ name: 'Ann\u001b[11G08A2' }] },
    'has a user ID with control characters',
  ],
  ['a user ID with a line break', { userIDs: [{ name: 'Ann\nbob' }] }, 'has a user ID with control characters'],
  [
    'a user ID that changes the direction of text',
    { userIDs: [{ name: 'Ann\u202e' }] },
    'has a user ID with control characters',
  ],
  ['an expired key', longAgo, 'expired on 2020-01-02'],
  ['a key that only signs', { subkeys: [] }, 'has no valid subkey for encryption. Ask'],
  [
    'an expired subkey',
    { ...longAgo, keyExpirationTime: 0, subkeys: [{ keyExpirationTime: 86_400 }] },
    'has no valid subkey for encryption. Ask',
  ],
  [
    'a short RSA key',
    { type: 'rsa', rsaBits: 2048 },
    'uses RSA with 2048 bits, which is too weak. Use Curve25519, or RSA with at least 3072 bits.',
  ],
  [
    'a strong key with a weak subkey',
    { subkeys: [{ type: 'rsa', rsaBits: 2048 }] },
    'uses RSA with 2048 bits, which is too weak.',
  ],
])('%s is refused', async (_, options, reason) => {
  const { publicKey } = await make(options);
  await expect(check(publicKey)).rejects.toThrow(`ann: the key ${fingerprintOf(publicKey)} ${reason}`);
});

test('a revoked key is refused', async () => {
  const { privateKey } = await make();
  const { publicKey } = await revokeKey({ key: privateKey, format: 'object' });
  await expect(check(publicKey)).rejects.toThrow('is revoked');
});

test('a key with another fingerprint is refused', async () => {
  const [one, other] = [(await make()).publicKey, (await make()).publicKey];
  await expect(check(one, fingerprintOf(other))).rejects.toThrow(
    `is not in its file, which has the key ${fingerprintOf(one)}.`,
  );
});

test('a private key is refused, and so is a text without a key', async () => {
  const { privateKey } = await make();
  await expect(check(privateKey)).rejects.toThrow('is a private key. Treat it as leaked');
  await expect(checkKey('ann', 'F', 'no key')).rejects.toThrow('is not a complete OpenPGP key');
});

const recovery = (fingerprints: Readonly<Record<string, string | undefined>>) => ({
  threshold: 2,
  ceremonyRoleArn: 'arn:aws:iam::111122223333:role/ceremony',
  holders: Object.fromEntries(
    Object.entries(fingerprints).map(([name, fingerprint]) => [
      name,
      { readerRoleArn: `arn:aws:iam::111122223333:role/${name}`, ...(fingerprint && { fingerprint }) },
    ]),
  ),
});

test('keys are read from files named after their fingerprints, and all mistakes are reported together', async () => {
  const [ann, bob] = [(await make()).publicKey, (await make({ subkeys: [] })).publicKey];
  for (const key of [ann, bob]) writeFileSync(join(folder, `${fingerprintOf(key)}.asc`), key.armor());
  expect(await readHolders(recovery({ ann: fingerprintOf(ann) }), folder)).toMatchObject([{ name: 'ann' }]);

  const three = recovery({ ann: fingerprintOf(ann), bob: fingerprintOf(bob), cid: 'C'.repeat(40) });
  const refusal: string = await readHolders(three, folder).catch(({ message }) => message);
  expect(refusal.split('\n')).toEqual([
    expect.stringContaining(`bob: the key ${fingerprintOf(bob)} has no valid subkey for encryption`),
    expect.stringContaining(
      `cid: the file ${join(folder, `${'C'.repeat(40)}.asc`)} cannot be read. Ask the holder for the output of gpg --armor --export C`,
    ),
  ]);
});

test('without a fingerprint, the file has the name of the holder', async () => {
  const { publicKey } = await make();
  writeFileSync(join(folder, 'eve.asc'), publicKey.armor());
  const [eve] = await readHolders(recovery({ eve: undefined }), folder);
  expect(eve?.fingerprint).toBe(fingerprintOf(publicKey));
});

/** A public key from gpg. OpenPGP.js cannot generate one with this curve. */
const brainpool = `
mFMEay+snxMJKyQDAwIIAQEHAgMEf0z8sN77AxDEE4id2QfjZq8kILSZpJCAY+9lQi8oS/Ix4zQbjeAN95l1wopyqQliI+JS7nnn/bV7eU7Hu7uz
EbQZYnAyNTYgPGJwMjU2QGV4YW1wbGUub3JnPoiPBBMTCAA4FiEE4uzU2ccoT3ekqrRb0Vm35/17TxUFAmsvrJ8CGwMFCwkIBwIGFQoJCAsCBBYC
AwECHgECF4AACgkQ0Vm35/17TxV/8wD/bdAlX0U0uquKVgj1me8teTQQ+arz0u8yKpaxEqxnL+4A+MTcZC4NKUu3uIs9nsjnDHij2/rhJRqN1a/0
0pSIPmG4VwRrL6yfEgkrJAMDAggBAQcCAwRQ9hXKxhcDstlIYZKY863IFg+j/2Y+n4xqnDRsfnySmwimjbzC50N3AoZ+AAMHmvynjEh9qFbhP91I
Qq0WCuZmAwEIB4h4BBgTCAAgFiEE4uzU2ccoT3ekqrRb0Vm35/17TxUFAmsvrJ8CGwwACgkQ0Vm35/17TxXxsQD/TYmCmFsEY7kY0OA8rt0LpHJu
He5tP0d3KW0hcHXvLGUA/iGcwoMljzTCMcFqnq/0XlpJ4XZjsnuvZXI/RDiYOD3h`;

describe('the file of a key', () => {
  let ann: Awaited<ReturnType<typeof make>>;
  beforeAll(async () => {
    ann = await make();
  });
  const base64 = (content: string | Uint8Array) => Buffer.from(content).toString('base64');
  const read = async (content: string | Uint8Array) => {
    writeFileSync(join(folder, 'ann.asc'), content);
    return (await readHolders(recovery({ ann: undefined }), folder))[0];
  };

  test.each(Object.entries(savedAs))('is read armored or in base64, saved as %s', async (_, save) => {
    const [armored, bytes] = [ann.publicKey.armor(), ann.publicKey.write()];
    const mailed = `Here it is:\n\n${armored.replace(/^/gm, '  ')}\nAnn\n`;
    for (const text of [armored, mailed, base64(bytes), base64(bytes).replace(/.{76}/g, '$&\n'), base64(armored)]) {
      expect(await read(save(text))).toEqual(await check(ann.publicKey));
    }
  });

  test('is read in binary form', async () => {
    expect(await read(ann.publicKey.write())).toEqual(await check(ann.publicKey));
  });

  test('is refused with a second key, in each form', async () => {
    const both = [ann.publicKey, (await make()).publicKey];
    for (const content of [
      both.map((key) => key.armor()).join(''),
      both.map((key) => base64(key.write())).join('\n'),
      Buffer.concat(both.map((key) => key.write())),
    ]) {
      await expect(read(content)).rejects.toThrow('ann: the key shares its file with other keys.');
    }
    await expect(read(ann.publicKey.armor() + ann.privateKey.armor())).rejects.toThrow('is a private key.');
  });

  test('is refused if it is cut off or too large', async () => {
    await expect(read(ann.publicKey.armor().slice(0, 300))).rejects.toThrow('is not a complete OpenPGP key');
    await expect(read(Buffer.alloc(5 * 2 ** 20))).rejects.toThrow(/^ann: .* is larger than 4 MiB/);
  });

  test('is refused with the name of a curve that is not supported', async () => {
    await expect(read(brainpool)).rejects.toThrow('uses the curve brainpoolP256r1, which is not supported.');
  });
});
