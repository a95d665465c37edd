import type { ListrTask } from 'listr2';
import type { Task, TaskOptions } from '../../toolkit/io';

/** In a log, where every line stays, a task reports its status only this often. */
const logIntervalMs = 20_000;

/** Runs tasks, and shows them as a list. */
export async function runTasks(tasks: readonly Task[], { concurrency = 1, isResult }: TaskOptions = {}): Promise<void> {
  // Most commands have no tasks, and start faster without this library.
  const { Listr, ListrLogger, PRESET_TIMER, ProcessOutput } = await import('listr2');
  const processOutput = new ProcessOutput(isResult ? process.stdout : process.stderr, process.stderr);
  const logger = new ListrLogger({ processOutput });
  await new Listr(tasks.map(listrTask), {
    concurrent: concurrency,
    exitOnError: false,
    // Child processes are stopped in order before the program exits.
    registerSignalListeners: false,
    fallbackRenderer: 'simple',
    rendererOptions: { collapseErrors: false, collapseSkips: !isResult, timer: PRESET_TIMER, logger },
    fallbackRendererOptions: { timer: PRESET_TIMER, logger },
  }).run();
}

export function listrTask({ title, run }: Task): ListrTask {
  return {
    title,
    task: async (_, shown) => {
      let shownAt = 0;
      const { summary, skipped } = await run((line) => {
        if (!shown.task.isPending() || (!process.stdout.isTTY && Date.now() - shownAt < logIntervalMs)) return;
        shownAt = Date.now();
        shown.output = line;
      });
      if (summary) shown.title = `${title}: ${summary}`;
      if (skipped !== undefined) shown.skip(skipped);
    },
  };
}
