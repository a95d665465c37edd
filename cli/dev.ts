import { UserError } from '../constructs/user-error';
import { findProgram } from '../toolkit/clients/command';
import { dev } from '../toolkit/dev/dev';
import { runCommand } from '../toolkit/dev/run-command';
import { projectContext } from './context';
import { leftOutLines, nextLines, readyLines, rehearsalLines, shellLines } from './dev-output';

interface Options {
  readonly as?: string;
  readonly base?: string;
}

/**
 * @param operands The environment and the command.
 * @param commandLine All arguments. Only they show where `--` is.
 */
export async function devCommand(
  operands: readonly string[],
  commandLine: readonly string[],
  options: Options,
): Promise<void> {
  const command = commandLine.includes('--') ? commandLine.slice(commandLine.indexOf('--') + 1) : [];
  const [environment, extra] = operands.slice(0, operands.length - command.length);
  if (extra !== undefined)
    throw new UserError(
      `'${extra}' is one argument too many. Put -- before a command: npx strongroom dev -- vault status`,
    );
  if (options.base !== undefined) {
    if (options.as !== undefined || command.length > 0)
      throw new UserError(
        '--base: a rehearsal acts as CI, and runs no command. Remove --base, or --as and the command.',
      );
    const { rehearse } = await import('../toolkit/dev/rehearsal/rehearse');
    const rehearsals = await rehearse(projectContext(), { base: options.base, environment });
    console.log(rehearsals.flatMap(rehearsalLines).join('\n'));
    return;
  }
  if (command[0] !== undefined && command[0] !== 'vault') findProgram(command[0]);
  const context = projectContext();
  const { io } = context;
  const exitCode = await dev(context, { ...options, environment }, async (vault) => {
    const report = [...leftOutLines(vault.leftOut), ...readyLines(vault)];
    if (command.length === 0 && !io.isInteractive) {
      io.print([...report, ...nextLines(vault)].join('\n'));
      return 0;
    }
    io.info([...report, ...(command.length === 0 ? shellLines(vault) : []), ''].join('\n'));
    return runCommand({ io, identity: vault.identity }, command);
  });
  // A signal has set its own code.
  process.exitCode ||= exitCode;
}
