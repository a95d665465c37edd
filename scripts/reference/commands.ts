import type { Argument, Command, Option } from 'commander';
import { commandLine } from '../../cli/strongroom';
import { block, code, contents, page, prose, table } from './markdown';
import { root } from './source';

export function commandsPage(): string {
  const commands = leavesOf(commandLine());
  return page('Reference: commands', [
    'Run them in any folder of a project. Each prints the same with `--help`.',
    contents(commands.map(nameOf)),
    ...commands.flatMap(sectionOf),
  ]);
}

const leavesOf = (command: Command): readonly Command[] =>
  command.commands.length > 0 ? command.commands.flatMap(leavesOf) : [command];

const nameOf = (command: Command): string =>
  command.parent?.parent ? `${nameOf(command.parent)} ${command.name()}` : command.name();

function sectionOf(command: Command): readonly string[] {
  const name = nameOf(command);
  const rows = [
    ...command.registeredArguments.map((argument) => [code(argument.name()), meaningOf(argument)]),
    ...command.options.filter(({ hidden }) => !hidden).map((option) => [code(option.flags), meaningOf(option)]),
  ];
  const description = command.description().replace(/^./, (first) => first.toUpperCase());
  return [
    `## ${name}`,
    `${prose(description).replace(/\.$/, '')}.`,
    block('text', [`strongroom ${name} ${command.usage()}`, afterHelp(command)].join('\n\n').trim()),
    table(['argument', 'meaning'], rows),
  ];
}

function meaningOf({ description, defaultValue, defaultValueDescription }: Argument | Option): string {
  if (defaultValueDescription) return `${description} (default: ${defaultValueDescription})`;
  if (typeof defaultValue !== 'string') return description;
  return `${description} (default: ${code(defaultValue.replace(`${root}/`, ''))})`;
}

/** Returns what a command's help has below the options, such as its example. */
function afterHelp(command: Command): string {
  let text = '';
  command.configureHelp({ formatHelp: () => '' }).configureOutput({
    writeOut(part) {
      text += part;
    },
  });
  command.outputHelp();
  return text.trim();
}
