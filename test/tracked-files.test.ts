import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { blocks } from '../synth/terraform-json';

const root = join(__dirname, '..');
const files = execFileSync('git', ['ls-files'], { cwd: root, encoding: 'utf8' })
  .trim()
  .split('\n')
  .filter((file) => existsSync(join(root, file)));

/** Tokens and keys by the form that their issuers give them. */
const secrets: Readonly<Record<string, RegExp>> = {
  'Vault token': /\bhv[sbr]\.[\w-]{20,}/,
  'AWS access key': /\b(AKIA|ASIA)[0-9A-Z]{16}\b/,
  'GitHub token': /\b(gh[oprsu]_\w{30,}|github_pat_\w{30,})/,
  'GitLab token': /\bglpat-[\w-]{20,}/,
  'signed token': /\beyJ[\w-]{20,}\.eyJ[\w-]{20,}\.[\w-]{20,}/,
  'private key': /-----BEGIN [A-Z ]*PRIVATE KEY( BLOCK)?-----\s+[A-Za-z0-9+/=:]{20,}/,
};

const found = (text: string) => Object.keys(secrets).filter((kind) => secrets[kind]!.test(text));

test('no tracked file contains a token or a key', () => {
  const leaks = files.flatMap((file) =>
    found(readFileSync(join(root, file), 'utf8')).map((kind) => `${file}: ${kind}`),
  );
  expect(leaks).toEqual([]);
});

/** What Git cannot have for Kubernetes. */
const refusedIn = (text: string) =>
  blocks(loadAll(text))
    .filter(({ apiVersion, kind, data, stringData }) =>
      kind === 'Secret' ? data || stringData : /^external-secrets\.io\/v1(alpha|beta)/.test(String(apiVersion)),
    )
    .map(({ apiVersion, kind }) => `${apiVersion} ${kind}`);

test('no tracked manifest has a Secret with data, or a version that External Secrets no longer serves', () => {
  const manifests = files.filter((file) => /\.ya?ml$/.test(file));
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

test('output of programs, states and plans are not tracked', () => {
  const stray = /\.(out|log|tfstate|tfplan|tgz|pem|key|asc|orig|rej)(\..*)?$|(^|\/)(plan|nohup|core|\.env)$/;
  expect(files.filter((file) => stray.test(file))).toEqual([]);
});

test.each([
  ['Vault token', `hvs.${'CAESIH0BlTHpQ5lXFpj7'}`],
  ['AWS access key', `AKIA${'IOSFODNN7EXAMPLE'}`],
  ['private key', `-----BEGIN RSA PRIVATE KEY-----\n${'MIIEpAIBAAKCAQEA0Z3VS5JJcds3'}`],
])('a %s would be found', (kind, text) => {
  expect(found(text)).toEqual([kind]);
});
