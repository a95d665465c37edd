import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import fc from 'fast-check';
import { PolicyDocument } from '../../../../constructs/vault/acl/policy-document';
import { asked, KvEngine, Principal, TransitEngine } from '../../../../index';
import { Constant } from '../../../../toolkit/project/import/code';
import { grantsFor } from '../../../../toolkit/project/import/grants';
import { commentsOf } from '../../../../toolkit/project/import/policy-text';

const stack = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');
const kv = new KvEngine(stack, 'kv', { path: 'a/kv' });
const targets = {
  'a/kv': kv,
  'a/kv/data/app/db': kv.secret('app/db', { fields: { key: asked } }),
  'a/keys/keys/rotate': new TransitEngine(stack, 'transit', { path: 'a/keys' }).key('rotate', {
    type: 'rsa-2048',
    rotation: 'manual',
  }),
};
const grantable = new Map(Object.entries(targets).map(([path, value]) => [path, new Constant(path, 'target', value)]));
const paths = [
  ...['data', 'metadata', 'subkeys', 'destroy'].flatMap((kind) =>
    ['app/db', 'app/*', 'app*', '{{identity.entity.id}}/db'].map((name) => `a/kv/${kind}/${name}`),
  ),
  ...[
    'encrypt',
    'decrypt',
    'rewrap',
    'datakey/plaintext',
    'datakey/wrapped',
    'sign',
    'verify',
    'hmac',
    'keys',
    'keys/rotate',
  ].map((endpoint) => `a/keys/${endpoint}/rotate`),
];
const capabilities = [
  'read',
  'update',
  'read update',
  'create update',
  'create read update',
  'read list',
  'create read update patch',
];

test('the grants and the plain rules for a policy add exactly its rules', () => {
  const used = new Set<string>();
  let count = 0;
  const rule = fc.tuple(fc.constantFrom(...paths), fc.constantFrom(...capabilities));
  const property = fc.property(
    fc.uniqueArray(rule, { selector: ([path]) => path, minLength: 20, maxLength: paths.length }),
    (rules) => {
      const document = new PolicyDocument();
      for (const [path, names] of rules) document.allow(path, ...(names.split(' ') as never[]));
      const { grants, plain } = grantsFor(document.merged(), grantable, () => true);
      const principal = new Principal(stack, `p${count++}`);
      for (const { target, method, args } of grants)
        Reflect.get(target.value as object, method).call(target.value, principal, ...args);
      for (const one of plain) principal.add(stack, one);
      expect(principal.hcl).toBe(document.toHcl());
      for (const { target, method } of grants) used.add(`${target.words} ${method}`);
    },
  );
  fc.assert(property, { seed: 27, numRuns: 400 });
  // 3 of the engine, 5 of the secret, and 9 of the key.
  expect(used.size).toBe(17);
});

test('a comment belongs to the stanza that it is above, in, or beside', () => {
  const text = [
    '# Above a',
    'path "a/#x" { capabilities = ["read"] } // Beside a',
    '/* Above b,',
    ' * in two lines */',
    'path "b/*" {',
    '  # In b',
    '  capabilities = ["read"]',
    '}',
    'path "c/*/" { capabilities = ["read"] }',
    '# At the end',
  ].join('\n');
  expect(Object.fromEntries(commentsOf(text))).toEqual({
    'a/#x': ['Above a', 'Beside a'],
    'b/*': ['Above b,', 'in two lines', 'In b'],
    'c/*/': ['At the end'],
  });
});
