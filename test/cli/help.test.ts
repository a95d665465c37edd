import { spawnSync } from 'node:child_process';
import { commandLine } from '../../cli/strongroom';

test('the help has every command in one of four groups, on one line of 80 columns', () => {
  const program = commandLine();
  const [, listing = ''] = program.helpInformation().split(/^(?=Start:)/m);
  const lines = listing.split('\n').filter(Boolean);
  expect(lines.filter((line) => !line.startsWith(' '))).toEqual(['Start:', 'Review:', 'Deploy:', 'Operate:']);
  const listed = lines.filter((line) => line.startsWith(' ')).map((line) => line.split(/ +/)[1]);
  expect(listed).toEqual(program.commands.map((command) => command.name()));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test('the help and the version load no package but commander', () => {
  const program = `require('./cli/strongroom').commandLine(); console.log(Object.keys(require.cache).join('\\n'))`;
  const { stdout } = spawnSync(process.execPath, ['-r', 'tsx/cjs', '-e', program], { encoding: 'utf8' });
  const packages = new Set(stdout.match(/(?<=node_modules\/)[^/]+/g));
  expect([...packages].filter((name) => !['tsx', 'esbuild', 'get-tsconfig'].includes(name))).toEqual(['commander']);
});
