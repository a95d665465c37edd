import { readFileSync } from 'node:fs';
import { commandLine } from '../../cli/strongroom';
import { libraryRoot } from '../../config/library';
import { breaks } from '../../scripts/api/breaks';
import { parseEntries } from '../../scripts/api/entry';
import { reportFile, reportOf } from '../../scripts/api/report';
import { Surface } from '../../scripts/api/surface';
import { commitsWith, readList } from './lists';

let surface: Surface | undefined;
beforeAll(() => {
  surface = new Surface(libraryRoot);
});
afterAll(() => {
  // The compiler's program is large, and other files run in this process.
  surface = undefined;
});

test('the API report is up to date: npm run api writes it', () => {
  expect(reportOf(surface!)).toBe(readFileSync(reportFile, 'utf8'));
});

test.each(commitsWith('api.txt'))(
  'every import, prop, signature, command, option and JSON field of %s still works',
  (commit) => {
    const released = parseEntries(readList(`${commit}/api.txt`));
    const exported = released.flatMap(({ children }) => children.map(({ name }) => name.split(' ')[1]));
    expect(
      released.filter(({ name }) => name.startsWith('import strongroom/constructs/')).length,
    ).toBeGreaterThanOrEqual(219);
    // A type that has become public since then is written out, as it is in the list.
    const current = surface!.entries(commandLine(), (name) => exported.includes(name));
    expect(breaks(released, current)).toEqual([]);
  },
);
