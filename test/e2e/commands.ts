import { join } from 'node:path';
import { GetObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { stateBucket, stateKey } from '../../stacks/names';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { Child } from '../../toolkit/clients/process';
import { awsAccess } from '../context';
import { awsVariables, Moto } from '../servers/moto';
import type { AccountRun } from './account-run';

/**
 * Runs a command of strongroom in the emulated account.
 *
 * @param onLine Gets each line of its output, and the process.
 * @param env More variables. @default - none
 */
export async function strongroom(
  run: AccountRun,
  args: readonly string[],
  onLine: (line: string, child: Child) => void = () => {},
  env: NodeJS.ProcessEnv = {},
): Promise<{ readonly code: number; readonly text: string }> {
  await run.terraform();
  const lines: string[] = [];
  const child: Child = new Child({
    name: `strongroom ${args[0]}`,
    command: ['node', 'cli/bin.js', ...args],
    // Commands write their files below this folder.
    env: { ...process.env, ...env, CDKTF_OUTDIR: join(run.folder, 'commands/cdktf.out') },
    logFile: join(run.logFolder, `${args[0]}.log`),
    onLine: (line) => {
      lines.push(line);
      onLine(line, child);
    },
  });
  return { code: await child.exitCode, text: lines.join('\n') };
}

/** @returns the error message. @throws Error unless the command refuses to work for a caller from another account. */
export async function refusesOtherAccount(run: AccountRun, args: readonly string[]): Promise<string> {
  const other = '999999999999';
  const aws = await Moto.start(run.tool('moto'), other, join(run.logFolder, 'other-account.log'));
  try {
    const { code, text } = await strongroom(run, args, () => {}, awsVariables(aws.url));
    const sentence = text.split('\n').find((line) => line.includes(other) && line.includes(run.environment.account));
    if (code !== 1 || !sentence) throw new Error(`it answered ${code}: ${text}`);
    return sentence;
  } finally {
    await aws.stop();
  }
}

/** Returns the resources in the state of a stack, which the bucket for all states has. */
export async function resourcesInState(
  { environment }: AccountRun,
  { name }: SynthesizedStack,
): Promise<readonly unknown[]> {
  const object = { Bucket: stateBucket(environment), Key: stateKey(environment, name) };
  const answer = await new S3Client(awsAccess(environment)).send(new GetObjectCommand(object)).catch((error: Error) => {
    if (error.name === 'NoSuchKey') return undefined;
    throw error;
  });
  return answer ? JSON.parse(await answer.Body!.transformToString()).resources : [];
}
