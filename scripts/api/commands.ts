import type { Argument, Command, Option } from 'commander';
import { byName, type Entry } from './entry';

/** Describes a command and those below it, with arguments and options. Help texts are left out. */
export function commandEntries(command: Command, path: string = command.name()): readonly Entry[] {
  const positional = command.registeredArguments.map((argument, index) => ({
    name: `argument ${index + 1}`,
    optional: !argument.required,
    ...accepted(argument),
  }));
  const options = command.options.flatMap((option) =>
    [option.long ?? [], option.short ?? []].flat().map((name) => ({
      name,
      optional: !option.mandatory,
      ...accepted(option),
      ...(!option.required && !option.optional && { type: 'flag' }),
    })),
  );
  const below = command.commands.flatMap((one) => commandEntries(one, `${path} ${one.name()}`));
  return [{ name: `command ${path}`, children: [...positional, ...options.sort(byName)] }, ...below].sort(byName);
}

function accepted({ argChoices, variadic, defaultValue }: Argument | Option): Pick<Entry, 'type' | 'children'> {
  const one = argChoices?.map((choice) => JSON.stringify(choice)).sort() ?? ['string'];
  return {
    type: [...(variadic ? [`Array<${one.join(' | ')}>`] : []), ...one].join(' | '),
    children: defaultValue === undefined ? [] : [{ name: `default ${JSON.stringify(defaultValue)}`, children: [] }],
  };
}
