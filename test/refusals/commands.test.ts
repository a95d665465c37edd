import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import type { Command } from 'commander';
import { commandLine } from '../../cli/strongroom';
import { runProgram } from '../cli/run-program';
import { restoreAfterEach } from '../conditions';
import { loadEnvironments } from '../example/project';

restoreAfterEach();

const page = readFileSync('test/refusals/commands.md', 'utf8');
/** The page lists the environments of this repository. A fork has others. */
const names = loadEnvironments()
  .map(({ name }) => name)
  .join(', ');
const rows = [...page.matchAll(/^\| `(?:(\w+)=(\S+) )?strongroom (.+?)` \| (.+) \|$/gm)].map(
  ([, variable, value, row, message]) =>
    [row!, message!.replace('local, dev, staging, prod, dr', names), variable ? { [variable]: value! } : {}] as const,
);

test.each(rows)('strongroom %s is refused before anything is contacted: %s', async (row, message, variables) => {
  const connect = jest.spyOn(Socket.prototype, 'connect');
  const { status, stdout, stderr } = await runProgram(row.split(' '), variables);
  expect([stderr.trim(), stdout, status]).toEqual([message, '', 1]);
  expect(connect).not.toHaveBeenCalled();
});

const commandsBelow = (parent: Command, path = ''): readonly (readonly [string, Command])[] =>
  parent.commands.flatMap((command) => {
    const name = `${path}${command.name()} `;
    return command.commands.length > 0 ? commandsBelow(command, name) : [[name, command] as const];
  });

test.each(commandsBelow(commandLine()))('every option and argument of strongroom %shas a row', (name, command) => {
  const refused = rows
    .filter(([row]) => row.startsWith(name))
    .map(([row]) => {
      const words = row.slice(name.length).split(' ');
      const optionBefore = (index: number) =>
        command.options.find(({ long, required }) => required && long === words[index - 1])?.long;
      const operands = words.filter((word, index) => !word.startsWith('--') && !optionBefore(index));
      const last = words.at(-1)!;
      if (last.startsWith('--')) return last.split('=')[0];
      return optionBefore(words.length - 1) ?? command.registeredArguments[operands.length - 1]?.name();
    });
  const inputs = [...command.registeredArguments.map((one) => one.name()), ...command.options.map(({ long }) => long)];
  expect(refused).toEqual(expect.arrayContaining(inputs));
});
