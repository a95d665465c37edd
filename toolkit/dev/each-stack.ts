import { availableParallelism } from 'node:os';
import { UserError } from '../../constructs/user-error';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { wavesAmong } from '../../synth/waves';
import type { Progress } from '../clients/terraform';
import type { Io, Task } from '../io';
import { counted } from '../text';
import type { Sandbox } from './sandbox';

/**
 * Works on stacks in the order of their dependencies, and on independent ones side by side.
 *
 * @param work Returns a short result.
 * @throws UserError after a wave with a failure.
 */
export async function eachStack(
  io: Io,
  stacks: readonly SynthesizedStack[],
  work: (stack: SynthesizedStack, progress: Progress) => Promise<string>,
): Promise<void> {
  for (const wave of wavesAmong(stacks)) {
    const failures: string[] = [];
    const tasks = wave.map(
      (stack): Task => ({
        title: stack.name,
        run: async (status) => {
          const total = stack.allResources().length;
          try {
            return { summary: await work(stack, (done) => done % 25 === 0 && status(`${done} of ${total} resources`)) };
          } catch (error) {
            // The log is deleted with the sandbox.
            failures.push((error as Error).message.replace(/^\S*\/(.+) \(\S+\.log\):/, '$1:'));
            throw new UserError(`${stack.name} failed`);
          }
        },
      }),
    );
    await io.runTasks(tasks, { concurrency: Math.min(8, 2 * availableParallelism()) });
    if (failures.length > 0) throw new UserError(failures.join('\n'));
  }
}

export function applyAsRoot(io: Io, sandbox: Sandbox, stacks: readonly SynthesizedStack[]): Promise<void> {
  const terraform = sandbox.terraform(sandbox.vault.rootToken);
  return eachStack(io, stacks, async (stack, progress) => {
    await terraform.apply(stack, progress);
    return counted(stack.allResources().length, 'resource');
  });
}
