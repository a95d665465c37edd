import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { organization, trial } from '../small-project';

const root = join(__dirname, '../..');
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'project-')));
mkdirSync(join(folder, 'tenants'));
symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
writeFileSync(
  join(folder, 'strongroom.config.ts'),
  `import { defineConfig } from 'strongroom';
  import { Billing } from './tenants/billing';
  export default defineConfig({ ...${JSON.stringify({ organization, environments: [{ ...trial, tenants: ['billing'] }] })}, tenants: { billing: Billing } });`,
);

/** Synthesizes in the folder of the tenant, whose line 12 is `statement`. @returns the error output */
function mistakeFor(statement: string, library = 'strongroom'): string {
  const source = `import { Construct } from 'constructs';
    import { asked, KvEngine } from '${library}';

    // The compiled code has neither this comment nor this type.
    interface Unused {
      readonly line: 6;
    }
    export class Billing extends Construct {
      constructor(scope: Construct) {
        super(scope, 'billing');
        const kv = new KvEngine(this, 'kv', { path: 'billing' });
        ${statement}
      }
    }`;
  writeFileSync(join(folder, 'tenants/billing.ts'), source);
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'cli/bin.js'), 'synth'], {
    cwd: join(folder, 'tenants'),
    encoding: 'utf8',
  });
  expect([status, existsSync(join(folder, 'cdktf.out'))]).toEqual([1, false]);
  return stderr;
}

test.each([
  [
    "kv.secret('a', { fields: { key: asked } }).grantRaed(this);",
    /grantRaed is not a function\. Run npx strongroom check/,
  ],
  ["kv.secret('a b', { fields: { key: asked } });", /trial-tenant-billing\/billing\/kv: .*'a b' is not/],
  ["throw new Error('Billing is closed.');", /Billing is closed\./],
  ['const = 1;', /Expected identifier/],
])('%s is reported in one line, with its place in the file of the user', (statement, message) => {
  const stderr = mistakeFor(statement);
  expect(stderr).toMatch(/^billing\.ts:12: .*\n$/);
  expect(stderr).toMatch(message);
});

test('a tenant that imports a second copy of Strongroom is refused', () => {
  cpSync(join(root, 'constructs'), join(folder, 'other/constructs'), { recursive: true });
  const index = "export * from './constructs/vault/engines/kv-engine';";
  writeFileSync(join(folder, 'other/index.ts'), index);
  expect(mistakeFor('', '../other')).toContain(`two copies of Strongroom: ${root} and ${join(folder, 'other')}.`);
});

test('an error of a library is a defect, and keeps its stack trace', () => {
  const script = "require('./synth/run-program.ts').runProgram(() => require('constructs').Dependable.of({}))";
  const { status, stderr } = spawnSync(process.execPath, ['-r', 'tsx/cjs', '-e', script], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stderr).toMatch(/does not implement IDependable.*\n +at /);
});
