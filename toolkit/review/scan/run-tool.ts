import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import { Child } from '../../clients/process';
import type { Context } from '../../context';
import { logFolderOf } from '../../paths';
import { LeftOut } from '../../steps';
import type { MissingTool, Tool } from '../../toolchain/tool';

/** Whether a program failed because it could not download something. @param output Of the program. */
export function needsDownload(output: string): boolean {
  return /dial tcp|no such host|connection refused|could not connect to|failed to query available provider/i.test(
    output,
  );
}

/**
 * Runs a scanner.
 *
 * @returns its output.
 * @throws LeftOut if the scanner is missing, or cannot download what it needs.
 * @throws UserError with the output, if the scanner has findings.
 */
export async function runTool(
  { project, identity }: Context,
  tool: Tool | MissingTool,
  args: readonly string[],
): Promise<string> {
  if ('sentence' in tool) throw new LeftOut(tool.sentence);
  const logFolder = logFolderOf(project);
  mkdirSync(logFolder, { recursive: true });
  const lines: string[] = [];
  const code = await new Child({
    name: tool.name,
    command: [...tool.command, ...args],
    env: { ...identity.variables, NO_COLOR: '1' },
    logFile: join(logFolder, `${tool.name}.log`),
    onLine: (line) => lines.push(line),
  }).exitCode;
  const output = lines.join('\n').trim();
  if (code === 0) return output;
  if (needsDownload(output)) throw new LeftOut(`${tool.name} cannot download what it needs`);
  throw new UserError(`${tool.name} ended with ${code}:\n${output}`);
}
