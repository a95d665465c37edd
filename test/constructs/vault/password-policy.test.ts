import { PasswordPolicy, type PasswordPolicyProps } from '../../../constructs/vault/password-policy';
import { Template } from '../../template';

const policy = (props: PasswordPolicyProps) =>
  Template.of((stack) => {
    new PasswordPolicy(stack, 'shop', props);
  }).resource('vault_password_policy');

test('a password has the length, and at least one character of each set', () => {
  expect(policy({ length: 40, characters: ['abcdefghijklmnop', '0123456789', '-_'] })).toMatchObject({
    name: 'shop',
    policy:
      'length = 40\n\nrule "charset" {\n  charset   = "abcdefghijklmnop"\n  min-chars = 1\n}\n\n' +
      'rule "charset" {\n  charset   = "0123456789"\n  min-chars = 1\n}\n\nrule "charset" {\n  charset   = "-_"\n  min-chars = 1\n}\n',
  });
});

test('a password needs 128 bits of entropy, and room for a character of each set', () => {
  expect(() => policy({ length: 21 })).toThrow('stack/shop: length: 21 characters have 125 bits of entropy.');
  expect(() => policy({ length: 22 })).not.toThrow();
  expect(() => policy({ length: 38, characters: ['0123456789', '0123456789'] })).toThrow('126 bits');
  expect(() => policy({ length: 39, characters: ['0123456789', '0123456789'] })).not.toThrow();
  expect(() => policy({ length: 30, characters: [...'abcdefghijklmnopqrstuvwxyz012345'] })).toThrow(
    'stack/shop: length: 30',
  );
  expect(() => policy({ length: 30.5 })).toThrow('30.5 is not a whole number');
  expect(() => policy({ length: 40, characters: [] })).toThrow('stack/shop: characters: [] is too short');
});

test('characters that end a quoted text in a statement are refused', () => {
  for (const character of ["'", '"', '`', '\\', ' ', '{', 'é', '\n']) {
    expect(() => policy({ length: 40, characters: [`abcdefghij${character}`] })).toThrow(
      'is not safe in the statements',
    );
  }
  expect(() => policy({ length: 40, characters: ['abcdefghij!#$%&()*+,-./:;<=>?@[]^_|}~'] })).not.toThrow();
});
