import { Command, CommanderError, Help } from 'commander';
import { libraryVersion } from '../config/library';
import { UserError } from '../constructs/user-error';
import { runProgram } from '../synth/run-program';
import { addDeployCommands } from './commands/deploy';
import { addOperateCommands } from './commands/operate';
import { addReviewCommands } from './commands/review';
import { addStartCommands } from './commands/start';
import { withSafeConsole } from './terminal/safe-console';
import { sentenceFor } from './usage-error';

/** Defines every command with its options. The code of a command is loaded when it runs, because the AWS clients load slowly. */
export function commandLine(): Command {
  const program = new Command('strongroom')
    .description('deploy and operate HashiCorp Vault on Amazon EKS')
    .version(libraryVersion)
    .exitOverride()
    .configureHelp({
      // Commander wraps no column that is narrower than 40 characters by default.
      minWidthToWrap: 20,
      subcommandTerm: (command) => command.name(),
      visibleCommands: (parent) => new Help().visibleCommands(parent).filter((command) => command.name() !== 'help'),
    })
    .addHelpText('after', '\nFor the options of a command, and an example: npx strongroom <command> --help')
    .configureOutput({ outputError: () => {} });

  for (const addCommands of [addStartCommands, addReviewCommands, addDeployCommands, addOperateCommands]) {
    addCommands(program);
  }
  return program;
}

/** Runs the command line. @param args Without the program's name. @default - those of this process */
export function run(args: readonly string[] = process.argv.slice(2)): Promise<void> {
  return withSafeConsole(() => runProgram(() => parse(args)));
}

async function parse(args: readonly string[]): Promise<void> {
  const program = commandLine();
  try {
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) {
      const { VaultRefusal } = await import('../toolkit/clients/vault');
      throw error instanceof VaultRefusal ? new UserError(`Vault refuses ${error.message}`) : error;
    }
    // Commander has already printed the help or the version.
    process.exitCode = error.exitCode;
    if (error.code !== 'commander.help' && error.exitCode !== 0) throw new UserError(sentenceFor(error, program));
  }
}
