import { config, smallProject } from './small-project';

const fresh = smallProject();
let first: Awaited<ReturnType<typeof fresh.run>>;
let written: typeof first;
beforeAll(async () => {
  first = await fresh.run('check');
  written = await fresh.run('check', '--write');
});

/** A project whose generated files are up to date. */
const project = () => smallProject(fresh.files());
const renamed = () => project().replace(config, "{ path: 'shop' }", "{ path: 'store' }");
const mount = () => /vault_mount\.shop_\w+/.exec(fresh.read('addresses.json'))![0];

test('missing files fail the check, and --write puts them into the root of the project', async () => {
  expect(first.status).toBe(1);
  expect(first.stdout).toContain('  create  docs/access/qa.md\n');
  expect(first.stdout).toMatch(/To update them, run npx strongroom check --write, and commit them.\n$/);
  expect(written.status).toBe(0);
  expect(Object.keys(fresh.files()).filter((path) => path.startsWith('src/'))).toEqual(['src/port.ts']);
  expect(fresh.has('cdktf.out')).toBe(false);
  expect(await fresh.run('check')).toMatchObject({
    status: 0,
    stdout: 'types            ok\nguardrails       ok\nchanges          ok\ngenerated files  ok\n',
    stderr: expect.stringContaining('Warning: The project has no providers.lock.hcl'),
  });
});

test('a change of access is shown as a sentence, also by access --check, until the page is written', async () => {
  const changed = project().replace(
    config,
    'key.grantRead(till);',
    "key.grantRead(till); till.allow(this, 'shop/data/key', 'delete');",
  );
  const sentence = 'qa: `till` on `shop/data/key`: added delete.';
  const { status, stdout } = await changed.run('check', '--json');
  expect([status, JSON.parse(stdout)]).toEqual([
    1,
    {
      ...{ passed: false, typeErrors: [], synthesized: true, findings: [], refusals: [], written: false },
      staleFiles: [{ path: 'docs/access/qa.md', action: 'update' }],
      accessChanges: [sentence],
    },
  ]);
  changed.write({ 'docs/access/old.md': changed.read('docs/access/qa.md'), 'docs/access/notes.md': 'mine' });
  expect(await changed.run('access', '--check')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining(`docs/access/old.md: there is no such environment.\n${sentence}\n2 changes.`),
  });
  await changed.run('access', '--write');
  expect(changed.read('docs/access/qa.md')).toMatch(/^- `shop\/data\/key`: (read, delete|delete, read)$/m);
  expect([changed.has('docs/access/old.md'), changed.read('docs/access/notes.md')]).toEqual([false, 'mine']);
});

test('a finding of a guardrail exits with 2, and nothing is written', async () => {
  const guardrail = `{ id: 'ACME-01', title: 'No mounts', why: 'They cost.', check: (stack) => stack.resources('vault_mount').map((at) => ({ at, fix: 'Remove it.' })) }`;
  const bad = smallProject().replace(config, 'environments: [qa],', `environments: [qa], guardrails: [${guardrail}],`);
  const before = bad.files();
  const { status, stdout } = await bad.run('check', '--write');
  expect(status).toBe(2);
  expect(stdout).toMatch(/ {2}ACME-01 qa-tenant-shop\/shop\/kv.*\n {4}They cost.\n {4}Fix: Remove it./);
  expect(bad.files()).toEqual(before);
});

describe('types', () => {
  const wrong = { 'src/port.ts': "export const port: number = '8200';\n" };
  const error = "  port.ts(1,14): error TS2322: Type 'string' is not assignable to type 'number'.\n";

  test('an error fails the check, and the other checks still run', async () => {
    const { status, stdout } = await project().write(wrong).run('check');
    expect([status, stdout]).toEqual([1, expect.stringContaining(`1 error\n${error}guardrails       ok`)]);
  });

  test('errors are shown even if the configuration cannot be loaded', async () => {
    const crashing = await smallProject({ ...wrong, [config]: 'undefined.name;' }).run('check');
    expect([crashing.status, crashing.stdout]).toEqual([
      1,
      `types            1 error\n${error}The other checks could not run.\n`,
    ]);
    expect(crashing.stderr).not.toContain('strongroom check');
    const invalid = await smallProject(wrong).replace(config, "'10.64.0.0/16'", '10').run('check');
    expect([invalid.status, invalid.stdout]).toEqual([1, crashing.stdout]);
    expect(invalid.stderr).toContain('qa: network.cidr: ');
  });

  test.each([
    ['tsconfig.json', 'The project has no tsconfig.json'],
    ['node_modules', 'npm install --save-dev typescript'],
  ])('without %s, the error says what to do', async (path, sentence) => {
    const { status, stderr } = await smallProject().remove(path).run('check');
    expect([status, stderr]).toEqual([1, expect.stringContaining(sentence)]);
  });
});

describe('a resource with data', () => {
  test('whose path changes stops --write, until it is approved by its path', async () => {
    const changed = renamed().remove('terraform.rc');
    const before = changed.files();
    const { status, stdout } = await changed.run('check', '--write');
    expect(status).toBe(1);
    expect(stdout).toContain("  tenant-shop/shop/kv in qa: 'sys/mounts/shop' is replaced by 'sys/mounts/store'.");
    expect(stdout).toContain('npx strongroom check --write --approve tenant-shop/shop/kv\n');
    const misspelt = await changed.run('check', '--write', '--approve', 'tenant-shop/shop/kw');
    expect([misspelt.status, misspelt.stderr]).toEqual([
      1,
      expect.stringContaining('Did you mean tenant-shop/shop/kv?'),
    ]);
    expect(changed.files()).toEqual(before);
    expect((await changed.run('check', '--write', '--approve', 'tenant-shop/shop/kv')).status).toBe(0);
    expect(changed.read('addresses.json')).not.toContain(mount());
  });

  test('whose path changes stops synth and apply', async () => {
    const changed = renamed();
    const refusal = { status: 1, stderr: expect.stringContaining('--approve tenant-shop/shop/kv') };
    expect(await changed.run('synth')).toMatchObject(refusal);
    expect(await changed.run('apply', 'qa', '--yes')).toMatchObject(refusal);
    expect(changed.has('cdktf.out')).toBe(false);
  });

  test('whose construct is renamed keeps its address, and the one from which earlier states move', async () => {
    const moved = project().replace(config, "new KvEngine(this, 'kv'", "new KvEngine(this, 'secrets'");
    expect((await moved.run('check', '--write')).status).toBe(0);
    const entryIn = (text: string) => JSON.parse(text).environments.qa['tenant-shop'][mount()];
    const before = entryIn(fresh.read('addresses.json'));
    expect(before.from).toMatch(/^vault_mount\.shop_kv_/);
    expect(entryIn(moved.read('addresses.json'))).toEqual({ ...before, path: 'shop/secrets' });
  });

  test('is not released by deleting the record, even in a commit', async () => {
    const changed = renamed().commit().remove('addresses.json');
    const refusal = { status: 1, stdout: expect.stringContaining('--approve tenant-shop/shop/kv') };
    expect(await changed.run('check', '--write')).toMatchObject(refusal);
    expect(await changed.commit().run('check', '--write')).toMatchObject(refusal);
  });

  test('is not released by a damaged record', async () => {
    const changed = renamed().replace('addresses.json', '  "environments"', '<<<<<<< HEAD\n  "environments"');
    const { status, stderr } = await changed.run('check', '--write');
    expect([status, stderr]).toEqual([1, expect.stringContaining('addresses.json is damaged.')]);
  });

  test('cannot be approved without --write', async () => {
    const { status, stderr } = await fresh.run('check', '--approve', 'qa');
    expect([status, stderr]).toEqual([1, expect.stringContaining('Add --write.')]);
  });
});

test('a workflow of the user is never replaced, and the check says the way out', async () => {
  const own = smallProject({ '.github/workflows/check.yml': 'name: mine\n' });
  const before = own.files();
  const { status, stdout } = await own.run('check', '--write');
  expect(status).toBe(1);
  expect(stdout).toMatch(/\.github\/workflows\/check\.yml: .* this one is yours\. .*pipelines: \[\]/);
  expect(own.files()).toEqual(before);
});

test('npm start writes .checkov.yaml into the root of the project, and leaves the reviewed files alone', async () => {
  const started = smallProject();
  expect((await started.run('synth')).status).toBe(0);
  expect(started.read('.checkov.yaml')).toBe(fresh.read('.checkov.yaml'));
  expect(['src/.checkov.yaml', 'addresses.json', 'docs', '.github'].filter((path) => started.has(path))).toEqual([]);
});
