import type { Argument, Command, Option } from 'commander';
import { commandLine } from '../../cli/strongroom';
import { block, code, contents, page, prose, table } from './markdown';
import { root } from './source';

export function commandsPage(): string {
  const commands = leavesOf(commandLine());
  return page('Reference: commands', [
    'Run them with `npx`, in any folder of a project. Each prints its section with `--help`.',
    'A command exits with 0 if it succeeds, and with 1 after an error. Its section names any other exit code. ' +
      'An argument in `<>` is required, one in `[]` is optional, and one with `...` takes several values.',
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

function meaningOf(parameter: Argument | Option): string {
  const { description, argChoices, defaultValue, defaultValueDescription } = parameter;
  const shownDefault =
    defaultValueDescription ?? (typeof defaultValue === 'string' && code(defaultValue.replace(`${root}/`, '')));
  const notes = [
    'mandatory' in parameter && parameter.mandatory && '**required**',
    argChoices && `one of ${argChoices.map(code).join(', ')}`,
    shownDefault && `default: ${shownDefault}`,
  ].filter(Boolean);
  return notes.length > 0 ? `${description} (${notes.join('; ')})` : description;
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
