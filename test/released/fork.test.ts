import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { libraryRoot } from '../../config/library';
import { parseEntries } from '../../scripts/api/entry';
import { listPath, readList } from './lists';
import { outcomeOf } from './runs';

let fork: string;
const read = (file: string) => readFileSync(join(fork, file), 'utf8');

function edit(file: string, from: string | RegExp, to: string): void {
  const changed = read(file).replace(from, to);
  expect(changed).not.toBe(read(file));
  writeFileSync(join(fork, file), changed);
}

function run(program: string, ...args: readonly string[]) {
  const env = { ...process.env, CDKTF_OUTDIR: undefined };
  return spawnSync(program, args, { cwd: fork, env, encoding: 'utf8', maxBuffer: 2 ** 28 });
}

// A copy of this clone, with what a fork of 5693f84 has: its organization, `qa` and both tenants from the manual, and `uat` from `env new`.
beforeAll(() => {
  fork = mkdtempSync(join(tmpdir(), 'fork-'));
  const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
    cwd: libraryRoot,
    encoding: 'utf8',
  });
  for (const file of files.split('\n').filter((one) => one && existsSync(join(libraryRoot, one)))) {
    cpSync(join(libraryRoot, file), join(fork, file));
  }
  symlinkSync(join(libraryRoot, 'node_modules'), join(fork, 'node_modules'));
  for (const file of readdirSync(listPath('5693f84/fork'), { recursive: true, encoding: 'utf8' })) {
    if (file.endsWith('.txt')) writeFileSync(join(fork, file.slice(0, -4)), readList(`5693f84/fork/${file}`));
  }
  // This clone can have environments and tenants of its own, even with the same names. The lists get those of 5693f84.
  edit('environments/index.ts', /^(import \{ (qa|uat) \}.*\n)|(?<=^const all = )\[[^\]]*\]/gm, '');
  edit('environments/index.ts', 'const all = ', 'const all = [local, dev, qa, uat, staging, prod, dr]');
  edit('environments/index.ts', /^/, "import { qa } from './qa';\nimport { uat } from './uat';\n");
  const imports =
    "import { Parcels } from './parcels';\nimport { Parcels as WithDatabase } from './parcels-with-database';\n";
  edit('tenants/index.ts', /^(import \{ Parcels \}.*\n| +parcels: .*\n)|(?<=^ +kgc: Kgc),/gm, '');
  edit('tenants/index.ts', 'kgc: Kgc', 'kgc: Kgc,\n  parcels: Parcels,\n  tracking: WithDatabase,');
  edit('tenants/index.ts', /^/, imports);
  const namespace = "owner: 'parcels-team', connects: { 443: ['198.51.100.0/24'] }";
  edit(
    'environments/qa.ts',
    '  tags:',
    `  tenants: ['parcels'],\n  namespaces: { parcels: { ${namespace} } },\n  tags:`,
  );
  edit(
    'environments/uat.ts',
    '  tags:',
    `  tenants: ['tracking'],\n  namespaces: { parcels: { ${namespace}, vault: true } },\n  tags:`,
  );
});
afterAll(() => rmSync(fork, { recursive: true }));

test('npm start synthesizes the environments and tenants of a fork, and reports them as before', () => {
  const result = run('npm', 'start', '--silent', '--', '--json');
  expect(result).toMatchObject({ status: 0 });
  const now = outcomeOf('synth --json', result).children.map(({ name }) => name);
  const before = parseEntries(readList('5693f84/runs.txt')).find(({ name }) => name === 'synth --json')!.children;
  expect(before.filter(({ name }) => !now.includes(name))).toEqual([]);

  // Stacks find deliveries and databases with `instanceof`. They would miss those from a second copy of Strongroom.
  const stack = (name: string) => read(`cdktf.out/stacks/${name}/cdk.tf.json`);
  expect(stack('qa-tenant-parcels')).toMatch(/VaultStaticSecret/);
  expect(stack('qa-tenant-parcels')).toContain('parcels/data/carriers');
  expect(
    readdirSync(join(fork, 'cdktf.out/stacks'))
      .flatMap((name) => (name.startsWith('qa-') ? stack(name) : []))
      .join(),
  ).toContain('"chart": "vault-secrets-operator"');
  expect(stack('uat-tenant-tracking')).toContain('parcels-db/creds/parcels-tracker');
  expect(JSON.parse(stack('uat-tenant-tracking')).variable).toHaveProperty('parcels_db_password');
});

test('access --write reports the access of their principals', () => {
  const { status, stdout } = run(process.execPath, 'cli/bin.js', 'access', '--write');
  expect({ status, stdout }).toMatchObject({ status: 0 });
  expect(read('docs/access/qa.md')).toContain('parcels/data/carriers');
  expect(read('docs/access/uat.md')).toContain('parcels-seed');
});

test('their files pass the type check', () => {
  const project = {
    extends: './tsconfig.json',
    compilerOptions: { incremental: false, tsBuildInfoFile: null },
    include: ['strongroom.config.ts'],
  };
  writeFileSync(join(fork, 'tsconfig.fork.json'), JSON.stringify(project));
  const { status, stdout } = run(process.execPath, require.resolve('typescript/bin/tsc'), '-p', 'tsconfig.fork.json');
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});
