import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const cache = join(folder, 'node_modules/.cache/strongroom');
mkdirSync(cache, { recursive: true });
symlinkSync(resolve('node_modules/@swc'), join(folder, 'node_modules/@swc'));
cpSync('transpile.js', join(folder, 'transpile.js'));

function printed(text: string, before = ''): string {
  writeFileSync(join(folder, 'program.ts'), `${before}process.stdout.write('${text}' as string);`);
  return execFileSync(process.execPath, ['-r', './transpile.js', 'program.ts'], { cwd: folder, encoding: 'utf8' });
}

test('a changed file is compiled again, also if its length stays the same', () => {
  expect([printed('old'), printed('new'), printed('old')]).toEqual(['old', 'new', 'old']);
});

test('no comment hides the code after it', () => {
  expect(printed('runs', '#!/usr/bin/env node\n//# sourceMappingURL=x\n')).toBe('runs');
});

test('a program runs with a damaged cache, and without one', () => {
  printed('same');
  const entries = readdirSync(cache).map((name) => join(cache, name));
  expect(entries).not.toEqual([]);
  for (const entry of entries) writeFileSync(entry, readFileSync(entry, 'latin1').replaceAll('same', 'lame'), 'latin1');
  expect(printed('same')).toBe('same');
  rmSync(cache, { recursive: true });
  writeFileSync(cache, '');
  expect(printed('same')).toBe('same');
});
