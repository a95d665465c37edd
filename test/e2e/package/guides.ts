// A reader types what the manual shows, as far as it needs no account. README starts with the same commands as the first guide.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { libraryRoot } from '../../../config/library';
import type { Results } from '../results';
import { acme, commit } from './company';
import type { Folder } from './folder';

/** Returns the blocks of a page, up to a heading, without their indentation. */
function blocksOf(page: string, kind: 'console' | 'sh' | 'ts', end?: string): readonly string[] {
  const all = readFileSync(join(libraryRoot, 'docs', page), 'utf8');
  const text = end === undefined ? all : all.split(`\n## ${end}\n`)[0]!;
  return [...text.matchAll(new RegExp(`^( *)\`\`\`${kind}\\n(.*?)^ *\`\`\`$`, 'gms'))].map(([, indent, block]) =>
    block!.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
}

const scriptOf = (block: string) => block.replace(/^\$ /gm, '').replaceAll(' && ', '\n');

const environmentFile = 'environments/dev.ts';
const address = '203.0.113.7/32';

/** Replaces the holders with fewer ones of other names. Each creates a key with the commands of the guide. */
async function nameHolders(folder: Folder): Promise<void> {
  const [generate, ...save] = blocksOf('getting-started.md', 'sh')[0]!.split('\n');
  const home = mkdtempSync(join(tmpdir(), 'gnupg-'));
  const run = (script: string) => folder.run(`export GNUPGHOME='${home}'\n${script}`);
  const holders: Record<string, { fingerprint: string }> = {};
  try {
    for (const name of ['kim', 'lee', 'max']) {
      // There is no terminal to type a passphrase.
      const printed = await run(generate!.replace('gpg ', "gpg --batch --passphrase '' ").replace(/\bann\b/, name));
      const [fingerprint] = /[\dA-F]{40}/.exec(printed)!;
      await run(save.join('\n').replaceAll('<fingerprint>', fingerprint));
      assert.match(folder.read(`environments/keys/${fingerprint}.asc`), /BEGIN PGP PUBLIC KEY/);
      holders[name] = { fingerprint };
    }
  } finally {
    // The agent of GnuPG exits when its folder is deleted.
    rmSync(home, { recursive: true, force: true });
  }
  const [examples] = /recovery: \{.*?\n {2}\}/s.exec(folder.read(environmentFile))!;
  folder.replace(environmentFile, examples, `recovery: ${JSON.stringify({ threshold: 2, holders })}`);
}

function replaceExamples(folder: Folder): void {
  for (const file of [environmentFile, 'environments/organization.ts', 'tenants/demo.ts']) {
    const text = folder
      .read(file)
      .replaceAll('111122223333', acme.account)
      .replaceAll('strongroom-example/platform', acme.repository)
      .replaceAll('700100200', acme['repository-id'])
      .replaceAll('example-cost-centre', acme['cost-centre']);
    folder.write(file, text);
  }
}

/** @param tarball Path of the package. */
export function followGuides(results: Results, folder: Folder, tarball: string): ListrTask[] {
  return [
    results.check(
      'getting-started.md leads from an empty folder to a project with a Deployment and no example value',
      async () => {
        const [create, test, check, ...others] = blocksOf('getting-started.md', 'console', 'Deploy it').map(scriptOf);
        assert.deepEqual(others, []);
        await folder.run(create!.replace('<tarball or Git URL>', `'${tarball}'`));
        assert.match(await folder.run(test!), /Tests: +3 passed/);
        const [deployment] = blocksOf('getting-started.md', 'ts');
        folder.replace('tenants/demo.ts', 'asked,', 'asked, Deployment,');
        folder.replace('tenants/demo.ts', 'api.deliver(', `${deployment}api.deliver(`);
        await nameHolders(folder);
        // A reader can check after each step.
        await folder.run(check!);
        folder.replace(environmentFile, 'cluster: {', `cluster: { publicAccessCidrs: ['${address}'],`);
        replaceExamples(folder);
        await folder.run(`${check}git init -q -b main && ${commit}`);
        assert.doesNotMatch(await folder.run('npm start'), /example/);
        await folder.requireClean();
        assert.ok(folder.read('cdktf.out/stacks/dev-cluster/cdk.tf.json').includes(address));
        assert.match(folder.read('cdktf.out/stacks/dev-tenant-demo/cdk.tf.json'), /\/run\/secrets\/api/);
        return undefined;
      },
    ),
    results.check('add-a-tenant.md adds a tenant, and its test passes', async () => {
      const [create, check] = blocksOf('guides/add-a-tenant.md', 'console').map(scriptOf);
      const [secret, test] = blocksOf('guides/add-a-tenant.md', 'ts');
      await folder.run(create!);
      folder.replace('tenants/parcels.ts', 'api.deliver(', `${secret}api.deliver(`);
      folder.write('test/parcels.test.ts', test!);
      const output = await folder.run(`${check}npm test`);
      assert.match(output, /Tests: +4 passed/);
      return undefined;
    }),
  ];
}
