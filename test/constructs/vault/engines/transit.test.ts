import { Duration } from '../../../../constructs/vault/duration';
import { TransitEngine } from '../../../../constructs/vault/engines/transit-engine';
import type { TransitKey, TransitKeyProps } from '../../../../constructs/vault/engines/transit-key';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const data: TransitKeyProps = { type: 'aes256-gcm96', rotation: Duration.days(30) };
const signing: TransitKeyProps = { type: 'ecdsa-p256', rotation: Duration.days(30) };

const transit = (props: TransitKeyProps, use: (key: TransitKey) => void = () => {}, name = 'orders') =>
  Template.of((stack) => {
    use(new TransitEngine(stack, 'transit', { path: 'shop/transit' }).key(name, props));
  });

test('a key rotates automatically, and nobody can export or delete it', () => {
  expect(transit(data).resource('vault_transit_secret_backend_key')).toMatchObject({
    backend: 'shop/transit',
    name: 'orders',
    auto_rotate_period: 30 * 86_400,
    min_decryption_version: 1,
    min_encryption_version: 0,
    exportable: false,
    allow_plaintext_backup: false,
    deletion_allowed: false,
    lifecycle: { prevent_destroy: true },
  });
});

test('Terraform refuses to replace the mount, and keys depend on it', () => {
  const template = transit(data);
  expect(template.resource('vault_mount')).toMatchObject({ type: 'transit', lifecycle: { prevent_destroy: true } });
  expect(template.resource('vault_transit_secret_backend_key')['depends_on']).toEqual([
    expect.stringMatching(/^vault_mount\./),
  ]);
});

test.each<[keyof TransitKey & `grant${string}`, TransitKeyProps, string, string]>([
  ['grantEncrypt', data, 'encrypt/orders', 'update'],
  ['grantDecrypt', data, 'decrypt/orders', 'update'],
  ['grantRewrap', data, 'rewrap/orders', 'update'],
  ['grantDataKey', data, 'datakey/plaintext/orders', 'update'],
  ['grantHmac', data, 'hmac/orders', 'update'],
  ['grantSign', signing, 'sign/orders', 'update'],
  ['grantVerify', signing, 'verify/orders', 'update'],
  ['grantReadPublicKey', signing, 'keys/orders', 'read'],
  ['grantRotate', signing, 'keys/orders/rotate', 'update'],
])('%s is one capability on one path', (grant, props, path, capability) => {
  const template = transit(props, (key) => {
    key[grant](new Principal(key, 'app'));
  });
  expect(template.resource('vault_policy')['policy']).toBe(
    `path "shop/transit/${path}" {\n  capabilities = ["${capability}"]\n}\n`,
  );
});

test('a grant that the type of the key does not support is refused', () => {
  expect(() => transit(data, (key) => key.grantSign(new Principal(key, 'app')))).toThrow(
    'stack/transit/orders: keys of this type cannot sign, only encrypt. Use a key of another type: ecdsa-p256, ecdsa-p384, ed25519, rsa-2048, rsa-3072, rsa-4096.',
  );
  expect(() => transit(signing, (key) => key.grantDecrypt(new Principal(key, 'app')))).toThrow(
    'stack/transit/orders: keys of this type cannot decrypt, only sign.',
  );
  expect(() => transit(data, (key) => key.grantReadPublicKey(new Principal(key, 'app')))).toThrow(
    'cannot publish a public key',
  );
});

test.each<[TransitKeyProps, string]>([
  [{ ...data, rotation: Duration.minutes(59) }, 'rotation: 59 minutes is too short. Use 1 hour to 3650 days.'],
  [{ ...data, minDecryptionVersion: 0 }, 'minDecryptionVersion: 0 is too small'],
  [{ ...data, minDecryptionVersion: 1.5 }, 'minDecryptionVersion: 1.5 is not a whole number'],
])('an impossible rotation or version is refused (%#)', (props, message) => {
  expect(() => transit(props)).toThrow('stack/transit/orders: ');
  expect(() => transit(props)).toThrow(message);
});

test('a name or a path with a wildcard is refused', () => {
  expect(() => transit(data, () => {}, '*')).toThrow("stack/transit: name: '*' is not a name that Vault accepts");
  expect(() =>
    Template.of((stack) => {
      new TransitEngine(stack, 'transit', { path: 'shop/+' });
    }),
  ).toThrow("stack/transit: path: 'shop/+' is not a path in Vault");
});
