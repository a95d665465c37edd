// A team has a project from `cdktf init`, and installs Strongroom from Git. First it uses constructs, then it starts a project there.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ListrTask } from 'listr2';
import library from '../../../package.json';
import { completedManifest, type Manifest } from '../../../toolkit/project/update/manifest';
import type { Results } from '../results';
import { vendoredIn } from './company';
import { documentationIn } from './contents';
import type { Folder } from './folder';

const program = `import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { VaultProvider } from '@cdktf/provider-vault/lib/provider';
import { App, TerraformStack } from 'cdktf';
import { asked, Principal } from 'strongroom';
import { UnsealKey } from 'strongroom/constructs/seal/unseal-key';
import { KvEngine } from 'strongroom/constructs/vault/engines/kv-engine';

const app = new App();
const stack = new TerraformStack(app, 'shop');
new AwsProvider(stack, 'aws', { region: 'eu-central-1' });
new VaultProvider(stack, 'vault', { address: 'https://vault.example.org:8200' });
new UnsealKey(stack, 'seal', { accountId: '111122223333', alias: process.argv[2] ?? 'vault' });
const kv = new KvEngine(stack, 'kv', { path: 'shop' });
const stripe = kv.secret('stripe', { fields: { api_key: asked } });
stripe.grantRead(new Principal(stack, 'shop-checkout'));
app.synth();
`;

const test = `import 'cdktf/lib/testing/adapters/jest';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Testing } from 'cdktf';
import { KvEngine } from 'strongroom';
import { KvEngine as ByPath } from 'strongroom/constructs/vault/engines/kv-engine';

test('both imports give one class, which synthesizes a mount', () => {
  expect(ByPath).toBe(KvEngine);
  const stack = Testing.synthScope((scope) => void new KvEngine(scope, 'kv', { path: 'shop' }));
  expect(stack).toHaveResourceWithProperties(Mount, { path: 'shop' });
});
`;

/** @param url Of a Git repository with Strongroom. */
export function startFromGit(results: Results, folder: Folder, url: string): ListrTask[] {
  return [
    results.check('a Git URL installs into the template of cdktf init', async () => {
      writeTemplate(folder);
      await folder.run(`npm install '${url}'`);
      return undefined;
    }),
    results.check('a program of constructs synthesizes a key, an engine, a principal and a grant', async () => {
      folder.write('main.ts', program);
      await folder.run(JSON.parse(folder.read('cdktf.json')).app);
      const { resource } = JSON.parse(folder.read('cdktf.out/stacks/shop/cdk.tf.json'));
      assert.ok(resource.aws_kms_key && resource.vault_mount);
      assert.match(JSON.stringify(resource.vault_policy), /shop\/data\/stripe/);
      return undefined;
    }),
    results.check('a mistake has the same error message as in this repository', async () => {
      const output = await folder.run('npx ts-node --transpile-only main.ts alias/vault', 1);
      assert.match(output, /shop\/seal: alias: 'alias\/vault' is not the name of a KMS alias\./);
      return undefined;
    }),
    results.check('editors show the documentation of the package', () => {
      const shownFor = documentationIn(folder.path, 'main.ts');
      assert.match(shownFor('UnsealKey('), /The KMS key that unseals Vault\./);
      assert.match(shownFor('alias:'), /without `alias\/`/);
      assert.match(shownFor('grantRead('), /^Lets `principal` read/);
      return undefined;
    }),
    results.check("strongroom new keeps the template's files, and replaces the Git URL by vendor/", async () => {
      const own = () => ['main.ts', ...unchanged].map((file) => folder.read(file));
      const before = own();
      assert.match(await folder.run('npx strongroom new && npm install'), /Kept main\.ts/);
      assert.deepEqual(own(), before);
      return vendoredIn(folder);
    }),
    results.check("the project works with example values, and the template's Jest resolves all imports", async () => {
      folder.write('__tests__/main-test.ts', test);
      assert.match(await folder.run('npm start && npx strongroom check && npm test -- -i'), /Tests: +4 passed/);
      return undefined;
    }),
  ];
}

const unchanged = ['tsconfig.json', 'jest.config.js', 'setup.js'];

/** Does what `cdktf init --template typescript` does, which would install the latest version of each package. */
function writeTemplate(folder: Folder): void {
  const template = join(dirname(require.resolve('@cdktf/cli-core/package.json')), 'templates/typescript');
  for (const file of [...unchanged, 'package.json', 'cdktf.json'])
    cpSync(join(template, file), join(folder.path, file));
  folder.replace('cdktf.json', '{{futureFlags}}', '');
  const { dependencies, devDependencies } = completedManifest({}, library as Manifest, '');
  const { strongroom: _, ...peers } = dependencies!;
  const { 'cdktf-cli': __, tsx: ___, ...tools } = devDependencies!;
  const manifest = { name: 'shop', dependencies: peers, devDependencies: { ...tools, 'ts-node': '10.9.2' } };
  folder.write('package.json', JSON.stringify({ ...JSON.parse(folder.read('package.json')), ...manifest }, null, 2));
}
