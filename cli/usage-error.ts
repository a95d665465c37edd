import type { Command, CommanderError } from 'commander';

/** Replaces an error message of commander by one in the style of this program. */
export function sentenceFor({ code, message }: CommanderError, program: Command): string {
  const path = commandsIn(program);
  const help = `See npx strongroom ${[...path, '--help'].join(' ')}.`;
  const [, unknown] = /^error: unknown command '(.+?)'/.exec(message) ?? [];
  const hint = unknown && hints.get([...path, unknown].join(' '));
  if (hint) return `There is no command ${unknown}. ${hint} ${help}`;
  if (code === 'commander.missingArgument' && path.join() === 'init') {
    return `The argument <environment> is missing: init initializes its Vault. To create a project: npx strongroom new. ${help}`;
  }
  const [pattern, sentence] = sentences.find(([candidate]) => candidate.test(message)) ?? [/^error: /, ''];
  const rewritten = message.replace(pattern, sentence).replace(/\n\((.+)\)$/, ' $1');
  return code === 'commander.invalidArgument' ? rewritten : `${rewritten} ${help}`;
}

/** Returns the names of the commands that the arguments have reached, such as `env` and `new`. */
function commandsIn({ commands, args }: Command): readonly string[] {
  const next = commands.find((command) => command.name() === args[0]);
  return next ? [next.name(), ...commandsIn(next)] : [];
}

/** What to do instead of commands that other tools have. */
const hints: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'Did you mean plan?': ['diff', 'preview'],
    'Did you mean apply?': ['deploy'],
    'Did you mean check?': ['validate', 'lint', 'test'],
    'Did you mean doctor?': ['status', 'health'],
    'Did you mean snapshot?': ['backup', 'restore'],
    'Did you mean update?': ['upgrade'],
    'Did you mean new?': ['create', 'env add', 'env create', 'tenant add', 'tenant create'],
    'Did you mean list environments?': ['env list'],
    'Run npx strongroom destroy, then delete the file of the environment and its lines in environments/index.ts.': [
      'env remove',
      'env delete',
    ],
  }).flatMap(([hint, commands]) => commands.map((command) => [command, hint] as const)),
);

const sentences: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/^error: unknown option '(.+?)=.*'\n\(Did you mean \1\?\)/s, 'The option $1 does not take a value.'],
  [/^error: unknown option '(.+?)'/, 'There is no option $1 here.'],
  [/^error: unknown command '(.+?)'/, 'There is no command $1.'],
  [/^error: missing required argument '(.+?)'/, 'The argument <$1> is missing.'],
  [/^error: required option '(.+?)' not specified/, 'The option $1 is missing.'],
  [/^error: option '(.+?)' argument missing/, 'The option $1 needs a value.'],
  [
    /^error: option '(--[\w-]+).*?' argument ('.*') is invalid\. Allowed choices are/s,
    '$1: $2 is not possible. Use one of',
  ],
  [/^error: option '(--[\w-]+).*?' argument ('.*') is invalid\./s, '$1: $2'],
  [
    /^error: command-argument value ('.*') is invalid for argument '(.+?)'\. Allowed choices are/s,
    '$2: $1 is not possible. Use one of',
  ],
  [/^error: command-argument value ('.*') is invalid for argument '(.+?)'\./s, '$2: $1'],
  [/^error: too many arguments.*?\. Expected (\d+) arguments? but got (\d+)\./, 'Expected $1 arguments, but got $2.'],
];
