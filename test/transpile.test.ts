import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const program = join(folder, 'program.ts');

function printed(text: string, XDG_CACHE_HOME = folder): string {
  writeFileSync(program, `process.stdout.write('${text}' as string);`);
  const env = { ...process.env, XDG_CACHE_HOME };
  return execFileSync(process.execPath, ['-r', './transpile.js', program], { env, encoding: 'utf8' });
}

test('a changed file is compiled again, also if its length stays the same', () => {
  expect([printed('old'), printed('new'), printed('old')]).toEqual(['old', 'new', 'old']);
});

test('a program runs with a damaged cache, and without one', () => {
  printed('same');
  const cache = join(folder, 'strongroom/compiled');
  for (const entry of readdirSync(cache)) truncateSync(join(cache, entry), 100);
  expect([printed('same'), printed('same', program)]).toEqual(['same', 'same']);
});
