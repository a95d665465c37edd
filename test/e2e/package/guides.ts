// A reader types what the manual shows, as far as it needs no account. README starts with the same commands as the first guide.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { libraryRoot } from '../../../config/library';
import type { Results } from '../results';
import type { Folder } from './folder';

/** Returns the blocks of a page, up to a heading, without their indentation. */
function blocksOf(page: string, kind: 'console' | 'ts', end?: string): readonly string[] {
  const all = readFileSync(join(libraryRoot, 'docs', page), 'utf8');
  const text = end === undefined ? all : all.split(`\n## ${end}\n`)[0]!;
  return [...text.matchAll(new RegExp(`^( *)\`\`\`${kind}\\n(.*?)^ *\`\`\`$`, 'gms'))].map(([, indent, block]) =>
    block!.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
}

const scriptOf = (block: string) => block.replace(/^\$ /gm, '').replaceAll(' && ', '\n');

/** @param tarball Path of the package. */
export function followGuides(results: Results, folder: Folder, tarball: string): ListrTask[] {
  return [
    results.check('getting-started.md leads from an empty folder to a project with a Deployment', async () => {
      const [create, test, check, ...others] = blocksOf('getting-started.md', 'console', 'Deploy it').map(scriptOf);
      assert.deepEqual(others, []);
      await folder.run(create!.replace('<tarball or Git URL>', `'${tarball}'`));
      assert.match(await folder.run(test!), /Tests: +3 passed/);
      const [deployment] = blocksOf('getting-started.md', 'ts');
      folder.replace('tenants/demo.ts', 'asked,', 'asked, Deployment,');
      folder.replace('tenants/demo.ts', 'api.deliver(', `${deployment}api.deliver(`);
      await folder.run(`${check}npm start`);
      assert.match(folder.read('cdktf.out/stacks/dev-tenant-demo/cdk.tf.json'), /\/run\/secrets\/api/);
      return undefined;
    }),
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
