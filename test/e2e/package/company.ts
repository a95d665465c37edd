// A company starts from the tarball, adds a tenant, and commits. Its pipeline and its colleagues work with a fresh clone.
import assert from 'node:assert/strict';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import type { ListrTask } from 'listr2';
import { generateKey } from 'openpgp';
import type { Job } from '../../workflows/workflow';
import type { Results } from '../results';
import { checkImports } from './contents';
import type { Folder } from './folder';

/** Values of a company that is not the example. */
export const acme = {
  env: 'acme-prod',
  account: '987654321098',
  region: 'eu-central-1',
  repository: 'acme/platform',
  'repository-id': '812345678',
  'cost-centre': 'cc-42',
} as const;

export const commit = 'git add -A && git commit -q -m change';

export function startFromTarball(results: Results, project: Folder, tarball: string): ListrTask[] {
  return [
    results.check('the tarball installs into an empty folder, with everything that it imports', async () => {
      await project.run(`npm init -y && npm install '${tarball}'`);
      return checkImports(join(project.path, 'node_modules/strongroom'));
    }),
    results.check("strongroom new with a company's values leaves no example value", async () => {
      assert.doesNotMatch(await project.run(await newCommand(project)), /example/);
      return undefined;
    }),
    results.check('without the tarball, npm install takes Strongroom from vendor/', async () => {
      rmSync(tarball);
      await project.run('npm install');
      return vendoredIn(project);
    }),
    results.check('npm start and cdktf synth pass, and the generated files are current', async () => {
      await project.run(`git init -q -b main && ${commit} && npm start && rm -r cdktf.out && npx cdktf synth`);
      assert.match(project.read(`cdktf.out/stacks/${acme.env}-network/cdk.tf.json`), /eu-central-1a/);
      await project.requireClean();
      return undefined;
    }),
    results.check('tenant new adds a tenant with a database and the mount shop/kv', async () => {
      await project.run(`npx strongroom tenant new shop --database --database-host shop.db.acme.test && ${commit}`);
      assert.match(project.read(`docs/access/${acme.env}.md`), /shop\/kv\/data\/api/);
      assert.match(project.read(`docs/access/${acme.env}.md`), /shop\/database\/creds\/shop-app/);
      return undefined;
    }),
  ];
}

/** Returns `strongroom new` with the company's values, and writes the keys that it needs. */
export async function newCommand(project: Folder): Promise<string> {
  const options = Object.entries({ ...acme, holders: await holdersWithKeys(project) });
  return `npx strongroom new ${options.map((option) => `--${option.join(' ')}`).join(' ')}`;
}

/** Writes the public key of each holder into the project, and returns the value of `--holders`. */
async function holdersWithKeys(project: Folder): Promise<string> {
  const holders = ['ann', 'ben', 'cleo'].map(async (name) => {
    const { publicKey } = await generateKey({
      type: 'ecc',
      curve: 'curve25519Legacy',
      userIDs: [{ name }],
      format: 'object',
    });
    const fingerprint = publicKey.getFingerprint().toUpperCase();
    project.write(`environments/keys/${fingerprint}.asc`, publicKey.armor());
    return `${name}=${fingerprint}`;
  });
  return (await Promise.all(holders)).join();
}

/** Checks that a project depends on the only file in vendor/, and returns its name. */
export function vendoredIn(project: Folder): string {
  const [file, ...others] = readdirSync(join(project.path, 'vendor'));
  const { packages } = JSON.parse(project.read('package-lock.json'));
  const sources = [packages[''].dependencies.strongroom, packages['node_modules/strongroom'].resolved];
  assert.deepEqual([...sources, ...others], [`file:vendor/${file}`, `file:vendor/${file}`]);
  return file!;
}

export function workInClone(results: Results, clone: Folder, project: Folder): ListrTask[] {
  return [
    results.check('a fresh clone passes the steps of its check workflow, apart from the scanners', async () => {
      await clone.run(`git clone -q '${project.path}' .`);
      const { runs } = load(clone.read('.github/actions/setup/action.yml')) as { runs: Job };
      const { jobs } = load(clone.read('.github/workflows/check.yml')) as { jobs: Record<string, Job> };
      const scripts = [runs, ...Object.values(jobs)]
        .flatMap(({ steps = [] }) => steps.flatMap((step) => (step.if ? [] : (step.run ?? []))))
        .filter((script) => !/cmd\/trivy@|strongroom scan/.test(script));
      assert.match(scripts.join('\n'), /^npm ci --ignore-scripts$.*strongroom check.*npm test/ms);
      const output = await clone.run(scripts.join('\n'));
      assert.match(output, /Tests: +3 passed/);
      await clone.requireClean();
      return scripts.join(', ');
    }),
    results.check('commands work in a subfolder, and write nothing there', async () => {
      const commands = {
        'access --path shop/kv/data/api': /shop-app/,
        'access --html': /\.\.\/\.strongroom\/access\.html/,
        [`list images ${acme.env}`]: /hashicorp\/vault/,
        'env new qa --account 987654321099': /environments\/qa\.ts/,
        'tenant new parcels --env qa --database mysql': /parcels is a tenant of qa/,
        'synth --env qa': /qa/,
        check: /./,
      };
      for (const [command, expected] of Object.entries(commands))
        assert.match(await clone.run(`cd test && npx strongroom ${command}`), expected);
      assert.deepEqual(readdirSync(join(clone.path, 'test')), ['access.test.ts']);
      await clone.run(undo);
      return undefined;
    }),
    ...secondCopies.map(([name, statement, message]) =>
      results.check(`a second copy of ${name} is an error`, async () => {
        await clone.run(`mkdir tenants/node_modules && cp -r node_modules/${name} tenants/node_modules/`);
        clone.replace('tenants/shop.ts', "super(scope, 'shop');", `super(scope, 'shop'); ${statement}`);
        assert.match(await clone.run('npm start', 1).finally(() => clone.run(undo)), message);
        return undefined;
      }),
    ),
    results.check('after an update, plan --base shows what the new version changes', async () => {
      const old = vendoredIn(clone);
      await clone.run(`git checkout -q -b update && mkdir -p .strongroom && tar -xzf vendor/${old} -C .strongroom`);
      clone.replace(
        '.strongroom/package/dist/constructs/vault/engines/kv-engine.js',
        'maxVersions ?? 10',
        'maxVersions ?? 17',
      );
      await clone.run(`cd test && npx strongroom update ../.strongroom/package && cd .. && ${commit}`);
      assert.notEqual(vendoredIn(clone), old);
      assert.match(await clone.run('npx strongroom plan --base main', 2), /shop\/kv\/Config .*: max_versions/);
      return undefined;
    }),
  ];
}

const undo = 'git checkout -q . && git clean -fdq && rm -rf tenants/node_modules';

const secondCopies = [
  ['strongroom', '', /two copies of Strongroom/],
  ['cdktf', "new (require('cdktf').TerraformLocal)(this, 'local', 1);", /second copy of cdktf/],
] as const;
