import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tenantNewCommand } from '../../../../cli/project/tenant-new';
import { readEnvironments } from '../../../../config/project';
import { inFolder } from '../../../../synth/load-project';
import { fieldsWithTenant, sourceWithTenant } from '../../../../toolkit/project/tenant-new/additions';
import { classOf } from '../../../../toolkit/project/tenant-new/tenant-source';
import { contentsOf, emptyFolder, linkPackages, printedBy, runNew } from '../../../cli/new-project';
import { example } from '../../../example/project';

const original = emptyFolder();
beforeAll(() => runNew(original));

/** A process loads the files of a folder once, so each test has a copy. */
function project(file?: string, change = (text: string) => text): string {
  const root = emptyFolder();
  cpSync(original, root, { recursive: true });
  linkPackages(root);
  if (file) writeFileSync(join(root, file), change(readFileSync(join(root, file), 'utf8')));
  return root;
}

const run = (root: string, ...args: Parameters<typeof tenantNewCommand>) =>
  printedBy(() => inFolder(join(root, 'tenants'), () => tenantNewCommand(...args)));

test.each([
  [true, 5432],
  ['mysql', 3306],
] as const)(
  'a tenant with --database %s is listed, gets its namespace, and is in the report',
  async (database, port) => {
    const root = project();
    expect(await run(root, 'web-shop', { database })).toContain('web-shop is a tenant of dev.');
    const files = contentsOf(root);
    expect(files['tenants/index.ts']).toContain("  demo: Demo,\n  'web-shop': WebShop,\n}");
    expect(files['environments/dev.ts']).toContain(`vault: true, connects: { ${port}: ['10.0.0.0/16'] }`);
    expect(files['environments/dev.ts']).toContain("'web-shop-db.dev.example' } }, // An example");
    expect(files['docs/access/dev.md']).toContain('web-shop/database/creds/web-shop-app');
    expect(Object.keys(files).filter((path) => path.includes('draft'))).toEqual([]);
  },
);

test.each([
  ['a list that is computed', (text: string) => text.replace("tenants: ['demo']", "tenants: 'demo'.split(',')")],
  [
    'a field that a later one replaces',
    (text: string) => text.replace('} satisfies', "...{ tenants: ['demo'] } } satisfies"),
  ],
])('an environment with %s stays as it is, and the user is told what to add', async (_, change) => {
  const root = project('environments/dev.ts', change);
  const before = contentsOf(root);
  expect(await run(root, 'shop', {})).toContain(
    "  environments/dev.ts\n    to namespaces: shop: { owner: 'shop' }\n    to tenants: 'shop'",
  );
  const after = contentsOf(root);
  expect(Object.keys(after).filter((path) => after[path] !== before[path])).toEqual([
    'tenants/index.ts',
    'tenants/shop.ts',
  ]);
});

test('an environment that switches a default off gets the tenant too', async () => {
  const off = (text: string) => text.replace('} satisfies', '  seal: { breakGlassRoleArn: false },\n} satisfies');
  expect(await run(project('environments/dev.ts', off), 'shop', {})).toContain('shop is a tenant of dev.');
});

test('without a list of tenants, only the tenant is written', async () => {
  const root = project(
    'tenants/index.ts',
    (text) => `${text.replace('export const tenants', 'const all')}export { all as tenants };`,
  );
  const before = contentsOf(root);
  expect(await run(root, 'shop', {})).toContain("import { Shop } from './shop';\n    to tenants: shop: Shop");
  expect(contentsOf(root)).toEqual({ ...before, 'tenants/shop.ts': expect.stringContaining('class Shop') });
});

test.each([
  ['demo', {}, 'exists already'],
  ['Shop', {}, 'not a name for a tenant'],
  ['index', {}, 'reserved word'],
  ['default', {}, 'namespaces'],
  ['shop', { env: ['dve'] }, "There is no environment 'dve'"],
  ['shop', { database: 'oracle' }, "Use 'postgres' or 'mysql'"],
  ['shop', { databaseHost: 'db:5432' }, 'databases.shop-db.host'],
])('the tenant %s with %j is refused, and nothing is written', async (name, options, message) => {
  const root = project();
  const before = contentsOf(root);
  await expect(run(root, name, options)).rejects.toThrow(message);
  expect(contentsOf(root)).toEqual(before);
});

test('if the generated files cannot be updated, the tenant is taken back', async () => {
  const root = project('.github/workflows/check.yml', () => 'name: mine');
  const before = contentsOf(root);
  await expect(run(root, 'shop', {})).rejects.toThrow('The tenant was not added.');
  expect(contentsOf(root)).toEqual(before);
});

test('the file of each example environment can be changed', () => {
  for (const environment of example.environments) {
    const source = readFileSync(join(example.root, `environments/${environment.name}.ts`), 'utf8');
    expect(sourceWithTenant(source, environment, { name: 'parcels' })).toMatch(/parcels: \{.*'parcels'\]/s);
  }
});

test('all environments can get a tenant with a database at once', () => {
  const tenant = { name: 'parcels', database: { kind: 'postgres', host: undefined } } as const;
  const inputs = example.environments.map((one) => ({ ...one, ...fieldsWithTenant(one, tenant) }));
  const tenants = { ...example.tenants, parcels: example.tenants['kgc']! };
  const hosts = readEnvironments(inputs, { ...example, tenants }).map(({ databases }) => databases['parcels-db']!.host);
  expect(new Set(hosts).size).toBe(example.environments.length);
});

test('the class of a tenant hides no name that its file uses', () => {
  expect(['smart-dairy', 'workload', 'map'].map(classOf)).toEqual(['SmartDairy', 'WorkloadTenant', 'MapTenant']);
});
