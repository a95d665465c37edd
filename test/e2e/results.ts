import { Listr, type ListrTask, PRESET_TIMER } from 'listr2';
import { listrTask } from '../../cli/terminal/tasks';
import { recordedTask, type Step, type StepResults } from '../../toolkit/steps';

export type { Status as Say } from '../../toolkit/io';
export { LeftOut as Skip } from '../../toolkit/steps';

/** Counts what a run shows. A check is a step: one fact to show, left out where this machine cannot show it. */
export class Results {
  private readonly steps: StepResults = { done: [], skipped: [], failed: [] };
  readonly failures = this.steps.failed;

  readonly check = (title: string, run: Step['run']) => listrTask(recordedTask({ title, run }, this.steps));

  /** Checks under a title. It is a failure too if they cannot be listed. @param concurrent How many at a time. */
  phase(title: string, list: () => ListrTask[], concurrent = 1): ListrTask {
    return {
      title,
      task: (_, task) => {
        try {
          return task.newListr(list(), { concurrent, exitOnError: false });
        } catch (error) {
          this.failures.push(`${title}: ${(error as Error).message}`);
          throw error;
        }
      },
    };
  }

  /** Runs all, one after the other, whatever fails. */
  async run(tasks: readonly ListrTask[]): Promise<void> {
    await new Listr([...tasks], {
      exitOnError: false,
      registerSignalListeners: false,
      fallbackRenderer: 'simple',
      rendererOptions: { collapseSubtasks: false, collapseErrors: false, collapseSkips: false, timer: PRESET_TIMER },
      fallbackRendererOptions: { timer: PRESET_TIMER },
    }).run();
  }

  /** Adds what another process has counted. @param saved Its {@link toJSON}. */
  add(saved: StepResults): void {
    for (const kind of ['done', 'skipped', 'failed'] as const) this.steps[kind].push(...saved[kind]);
  }

  toJSON(): StepResults {
    return this.steps;
  }

  /** The last words of the program, and its exit code. */
  end(): void {
    for (const failure of this.failures) console.log(`\nFAILED ${failure}`);
    console.log(`\n${this}`);
    process.exitCode = this.failures.length > 0 ? 1 : 0;
  }

  /** The run's last line. */
  toString(): string {
    const { done, failed, skipped } = this.steps;
    return `${done.length} passed, ${failed.length} failed, ${skipped.length} skipped`;
  }
}
