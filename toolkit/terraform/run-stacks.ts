import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { wavesAmong } from '../../synth/waves';
import { type Progress, Terraform } from '../clients/terraform';
import { vaultVariables } from '../clients/vault-connection';
import type { Context } from '../context';
import type { Status, Task, TaskOutcome } from '../io';
import { logFolderOf } from '../paths';
import { placeholders } from './first-passwords';

/** Returns a reason if there was nothing to do. */
type Work = (terraform: Terraform, stack: SynthesizedStack, progress: Progress) => Promise<string | undefined>;

/** Stacks at a time. Terraform and its providers take up to 1 GB of memory for each. */
const concurrency = 6;

/**
 * Works on stacks, and reports the progress. To plan and to apply, each stack waits for those that it needs; to destroy, for those that
 * need it. After a failure, only plans go on.
 *
 * @returns whether all stacks are done
 */
export async function runStacks(
  { project, identity, io }: Context,
  stacks: readonly SynthesizedStack[],
  order: 'plan' | 'apply' | 'destroy',
  work: Work,
): Promise<boolean> {
  const variables = {
    ...identity.variablesOf('AWS_', 'VAULT_', 'TF_VAR_', 'TF_TOKEN_', 'KUBECONFIG'),
    ...(order !== 'destroy' && placeholders(identity, stacks)),
    ...vaultVariables(identity),
  };
  const terraform = new Terraform(variables, logFolderOf(project));
  const earlier = ({ name, dependencies }: SynthesizedStack) =>
    order === 'destroy' ? stacks.filter((one) => one.dependencies.includes(name)).map((one) => one.name) : dependencies;
  const begun = new Map<string, Promise<TaskOutcome>>();
  let failed = false;
  const workOn = async (stack: SynthesizedStack, status: Status): Promise<TaskOutcome> => {
    await Promise.allSettled(earlier(stack).map((name) => begun.get(name)));
    if (failed && order !== 'plan') return { skipped: 'not started' };
    const total = stack.allResources().length;
    try {
      const reason = await work(terraform, stack, (done) => status(`${done} of ${total} resources`));
      return reason === undefined ? {} : { skipped: `${stack.name}: ${reason}` };
    } catch (error) {
      failed = true;
      throw error;
    }
  };
  // In the order of their waves, so that everything that a stack waits for has begun before it.
  const inOrder = wavesAmong(stacks).flat();
  const tasks = (order === 'destroy' ? inOrder.toReversed() : inOrder).map(
    (stack): Task => ({
      title: stack.name,
      run: (status) => {
        const working = workOn(stack, status);
        begun.set(stack.name, working);
        return working;
      },
    }),
  );
  await io.runTasks(tasks, { concurrency });
  return !failed;
}
