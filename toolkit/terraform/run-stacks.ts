import { Listr, ListrLogger, PRESET_TIMER, ProcessOutput } from 'listr2';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { wavesAmong } from '../../synth/waves';
import { logFolder, type Progress, Terraform } from '../clients/terraform';
import { vaultVariables } from '../clients/vault-connection';
import { placeholders } from './first-passwords';

/** Returns a reason if there was nothing to do. */
type Work = (terraform: Terraform, stack: SynthesizedStack, progress: Progress) => Promise<string | undefined>;

/** Stacks at a time. Terraform and its providers take up to 1 GB of memory for each. */
const CONCURRENT = 6;

/**
 * Works on stacks, and shows the progress on standard error. To plan and to apply, each stack waits for those that it needs; to destroy, for
 * those that need it. After a failure, only plans go on.
 *
 * @returns whether all stacks are done
 */
export async function runStacks(
  stacks: readonly SynthesizedStack[],
  order: 'plan' | 'apply' | 'destroy',
  work: Work,
): Promise<boolean> {
  const variables = Object.entries(process.env).filter(([variable]) =>
    /^(AWS_|VAULT_|TF_VAR_|TF_TOKEN_)/.test(variable),
  );
  const terraform = new Terraform(
    { ...Object.fromEntries(variables), ...(order !== 'destroy' && placeholders(stacks)), ...vaultVariables() },
    logFolder,
  );
  const earlier = ({ name, dependencies }: SynthesizedStack) =>
    order === 'destroy' ? stacks.filter((one) => one.dependencies.includes(name)).map((one) => one.name) : dependencies;
  const begun = new Map<string, Promise<void>>();
  let failed = false;
  const workOn = async (stack: SynthesizedStack, task: { output: unknown; skip(reason: string): void }) => {
    await Promise.allSettled(earlier(stack).map((name) => begun.get(name)));
    if (failed && order !== 'plan') return task.skip('not started');
    const total = stack.allResources().length;
    try {
      const nothing = await work(terraform, stack, (done) => {
        task.output = `${done} of ${total} resources`;
      });
      if (nothing !== undefined) task.skip(`${stack.name}: ${nothing}`);
    } catch (error) {
      failed = true;
      throw error;
    }
  };
  // In the order of their waves, so that everything that a stack waits for has begun before it.
  const inOrder = wavesAmong(stacks).flat();
  const tasks = (order === 'destroy' ? inOrder.toReversed() : inOrder).map((stack) => ({
    title: stack.name,
    task: (_: unknown, task: Parameters<typeof workOn>[1]) => {
      const working = workOn(stack, task);
      begun.set(stack.name, working);
      return working;
    },
  }));
  const logger = new ListrLogger({ processOutput: new ProcessOutput(process.stderr, process.stderr) });
  await new Listr(tasks, {
    concurrent: CONCURRENT,
    exitOnError: false,
    registerSignalListeners: false,
    fallbackRenderer: 'simple',
    rendererOptions: { collapseErrors: false, timer: PRESET_TIMER, logger },
    fallbackRendererOptions: { timer: PRESET_TIMER, logger },
  }).run();
  return !failed;
}
