import type { Io, Status, Task } from './io';

/** Thrown by a step that this machine cannot do: the message says what is missing. */
export class LeftOut extends Error {}

export interface Step {
  readonly title: string;
  /** @returns a short result. @throws LeftOut if this machine cannot do the step. */
  run(status: Status): Promise<string | undefined> | string | undefined;
}

/** Titles of steps, by how they ended. The title of a failed step is followed by its error. */
export interface StepResults {
  readonly done: string[];
  readonly skipped: string[];
  readonly failed: string[];
}

/** Runs steps one after the other, also after a failure. */
export async function runSteps(io: Io, steps: readonly Step[]): Promise<StepResults> {
  const results: StepResults = { done: [], skipped: [], failed: [] };
  const tasks = steps.map((step) => recordedTask(step, results));
  await io.runTasks(tasks, { isResult: true });
  return results;
}

/** Returns a task that runs a step, and adds it to `results`. */
export function recordedTask({ title, run }: Step, results: StepResults): Task {
  return {
    title,
    run: async (status) => {
      try {
        const summary = await run(status);
        results.done.push(title);
        return { summary };
      } catch (error) {
        if (error instanceof LeftOut) {
          results.skipped.push(title);
          return { skipped: error.message };
        }
        results.failed.push(`${title}: ${(error as Error).message}`);
        throw error;
      }
    },
  };
}
