import type { Io } from '../../toolkit/io';
import { ask, askHidden } from './prompt';
import { withStatus } from './status';
import { runTasks } from './tasks';

/** The terminal of this process. Standard output is for results, and all else goes to standard error. */
export const terminal: Io = {
  info: (message) => console.error(message),
  print: (text) => console.log(text),
  withStatus,
  runTasks,
  get isInteractive() {
    return Boolean(process.stdin.isTTY);
  },
  ask,
  askHidden,
};
