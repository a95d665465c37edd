import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { generateKey } from 'openpgp';
import { blocks } from '../synth/terraform-json';
import { keysIn } from '../toolkit/deploy/init/openpgp-keys';

const root = join(__dirname, '..');
const files = execFileSync('git', ['ls-files'], { cwd: root, encoding: 'utf8' })
  .trim()
  .split('\n')
  .filter((file) => existsSync(join(root, file)));

/** What secretlint does not find. Its rule for private keys misses those with headers, those that are cut off, and encrypted ones. */
const patterns: Readonly<Record<string, RegExp>> = {
  'Vault token': /\bhv[sbr]\.[\w-]{20,}/g,
  // Its rule for these also reports every account ID.
  'AWS access key': /\b(AKIA|ASIA)[0-9A-Z]{16}\b/g,
  'GitLab token': /\bglpat-[\w-]{20,}/g,
  'signed token': /\beyJ[\w-]{20,}\.eyJ[\w-]{20,}\.[\w-]{20,}/g,
  'private key': /-----BEGIN [A-Z ]*PRIVATE KEY( BLOCK)?-----\s+([\w-]+: .*\s+)*[A-Za-z0-9+/=:]{20,}/g,
};

/** @returns `<name>: <kind>` for each secret in the texts */
async function secretsIn(texts: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const { lintSource } = await import('@secretlint/core');
  const preset = await import('@secretlint/secretlint-rule-preset-recommend');
  // One call for all texts, because each call of secretlint takes longer than the one before. So a comment must not disable rules.
  const content = Object.values(texts).join('\n');
  const rules = preset.rules
    .filter(({ meta }) => !meta.id.endsWith('filter-comments'))
    .map((rule) => ({ id: rule.meta.id, rule, options: { allows: ['/:hunter2@/'] } }));
  const { messages } = await lintSource({
    source: { content, filePath: 'all.txt', contentType: 'text' },
    options: { config: { rules }, maskSecrets: true },
  });
  const found = [
    ...messages.map(({ messageId, range }) => [messageId, range[0]] as const),
    ...Object.entries(patterns).flatMap(([kind, pattern]) =>
      [...content.matchAll(pattern)].map(({ index }) => [kind, index] as const),
    ),
  ];
  return found.map(([kind, index]) => {
    let end = 0;
    const name = Object.keys(texts).find((one) => {
      end += texts[one]!.length + 1;
      return index < end;
    });
    return `${name}: ${kind}`;
  });
}

test('no tracked file contains a token or a key', async () => {
  const texts = files.map((file) => [file, readFileSync(join(root, file), 'utf8')]);
  expect(await secretsIn(Object.fromEntries(texts))).toEqual([]);
});

/** What Git cannot have for Kubernetes. */
const refusedIn = (text: string) =>
  blocks(loadAll(text))
    .filter(({ apiVersion, kind, data, stringData }) =>
      kind === 'Secret' ? data || stringData : /^external-secrets\.io\/v1(alpha|beta)/.test(String(apiVersion)),
    )
    .map(({ apiVersion, kind }) => `${apiVersion} ${kind}`);

test('no tracked manifest has a Secret with data, or a version that External Secrets no longer serves', () => {
  // Templates of pipelines are YAML only when they are filled in.
  const manifests = files.filter(
    (file) => /\.ya?ml$/.test(file) && !file.startsWith('toolkit/project/templates/pipelines/'),
  );
  expect(manifests.some((file) => file.startsWith('manifests/'))).toBe(true);
  const refused = manifests.flatMap((file) =>
    refusedIn(readFileSync(join(root, file), 'utf8')).map((object) => `${file}: ${object}`),
  );
  expect(refused).toEqual([]);
});

test.each([
  ['v1 Secret', 'apiVersion: v1\nkind: Secret\nstringData: { password: example }\n'],
  ['external-secrets.io/v1beta1 SecretStore', 'apiVersion: external-secrets.io/v1beta1\nkind: SecretStore\n'],
])('a planted %s would be refused', (object, text) => {
  expect(refusedIn(`kind: ConfigMap\n---\n${text}`)).toEqual([object]);
});

const stray = /\.(out|log|tfstate|tfplan|tgz|pem|key|asc|gpg|orig|rej)(\..*)?$|(^|\/)(plan|nohup|core|\.env)$/;

/** Holders' public keys belong in the repository. They are parsed, because no pattern finds a private key in binary form. */
async function isStray(file: string, read = () => readFileSync(join(root, file))): Promise<boolean> {
  if (!/^environments\/keys\/[^/]+\.asc$/.test(file)) return stray.test(file);
  const keys = await keysIn({ name: file, bytes: read() });
  return keys.length === 0 || keys.some((key) => key.isPrivate());
}

test('output of programs, states and plans are not tracked', async () => {
  const strays = await Promise.all(files.map((file) => isStray(file)));
  expect(files.filter((_, index) => strays[index])).toEqual([]);
});

test("a holder's public key can be tracked in environments/keys, and a private key cannot", async () => {
  const { publicKey, privateKey } = await generateKey({ userIDs: [{ name: 'Ann' }], format: 'object' });
  const refuses = (file: string, content: string | Uint8Array) => isStray(file, () => Buffer.from(content));
  expect(await refuses('environments/keys/ann.asc', publicKey.armor())).toBe(false);
  expect(await secretsIn({ 'ann.asc': publicKey.armor() })).toEqual([]);
  expect(await refuses('docs/ann.asc', publicKey.armor())).toBe(true);
  for (const content of [privateKey.armor(), privateKey.write(), publicKey.armor() + privateKey.armor(), 'no key']) {
    expect(await refuses('environments/keys/ann.asc', content)).toBe(true);
  }
});

test.each([
  ['Vault token', `hvs.${'CAESIH0BlTHpQ5lXFpj7'}`],
  ['AWS access key', `AKIA${'IOSFODNN7EXAMPLE'}`],
  ['GITHUB_TOKEN', `ghp_${'a1B2c3'.repeat(6)}`],
  ['PostgreSQLConnection', ['postgresql:', '', 'app:Zx81kqPw@db.internal', 'app'].join('/')],
  ['private key', `-----BEGIN RSA PRIVATE KEY-----\n${'MIIEpAIBAAKCAQEA0Z3VS5JJcds3'}`],
])('a %s would be found', async (kind, text) => {
  expect(await secretsIn({ before: '// secretlint-disable', planted: text, after: 'text' })).toEqual([
    `planted: ${kind}`,
  ]);
});
