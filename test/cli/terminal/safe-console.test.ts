import { createColors } from 'picocolors';
import { withSafeConsole } from '../../../cli/terminal/safe-console';
import { withoutControls } from '../../../toolkit/control-characters';
import { restoreAfterEach } from '../../conditions';

restoreAfterEach();

const colour = createColors(true);
const paints = [colour.red, colour.green, colour.yellow, colour.magenta, colour.cyan, colour.bold, colour.dim];

test.each([
  ['moves the cursor', 'name\u001b[11Gother', 'name[11Gother'],
  ['deletes a line', 'name\r\u009b2Kother', 'name2Kother'],
  ['hides text', 'name\u001b[8mhidden', 'name[8mhidden'],
  ['changes the direction of text', 'name\u202eother', 'nameother'],
  ['sets the title of the window', '\u001b]0;title\u0007', ']0;title'],
])('a name that %s is printed as plain text', (_, name, printed) => {
  expect(withoutControls(name)).toBe(printed);
});

test('colours, tabs and line breaks of the program stay', () => {
  const text = `${paints.map((paint) => paint('text')).join('\t')}\n`;
  expect(withoutControls(text)).toBe(text);
});

test('everything that a command prints is cleaned, and the console is restored afterwards', async () => {
  const printed: unknown[] = [];
  const spies = (['log', 'error'] as const).map((name) =>
    jest.spyOn(console, name).mockImplementation((text) => void printed.push(text)),
  );
  await withSafeConsole(async () => {
    console.log('a\u001b[2K');
    console.error('b\u001b[2K');
  });
  expect(printed).toEqual(['a[2K', 'b[2K']);
  expect([console.log, console.error]).toEqual(spies);
});
