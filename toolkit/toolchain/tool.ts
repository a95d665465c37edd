import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { UserError } from '../../constructs/user-error';
import { Child } from '../clients/process';
import { machineVariables } from '../machine';

/** A program that a local run starts. */
export interface Tool {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  readonly version: string;
  readonly from: 'PATH' | 'cache' | 'disk';
}

/** A program that could not be had: what is left out without it, and how to get it. */
export interface MissingTool {
  readonly name: string;
  readonly sentence: string;
}

/** Told what a build or an installation is doing, line by line. */
export type Progress = (line: string) => void;

/** What a program prints, or undefined where it does not run or fails. */
export async function output(program: string, ...args: string[]): Promise<string | undefined> {
  // Otherwise, `terraform --version` asks HashiCorp for a newer version.
  const env = { ...machineVariables(), CHECKPOINT_DISABLE: '1' };
  const { stdout } = await promisify(execFile)(program, args, { env, timeout: 60_000 }).catch(() => ({
    stdout: undefined,
  }));
  return stdout?.trim();
}

/**
 * Runs a step of a build or an installation.
 *
 * @param variables Added to the environment.
 * @throws UserError with its last lines when it fails.
 */
export async function finish(
  command: readonly [string, ...string[]],
  progress: Progress,
  variables: NodeJS.ProcessEnv = {},
): Promise<void> {
  const name = command.slice(0, 2).join(' ');
  const env = { ...machineVariables(), ...variables };
  const lines: string[] = [];
  const onLine = (line: string) => {
    lines.push(line);
    progress(line);
  };
  const code = await new Child({ name, command, env, logFile: '/dev/null', onLine }).exitCode;
  if (code !== 0) throw new UserError([`'${name}' failed with ${code}`, ...lines.slice(-3)].join('; '));
}
