import type { Status } from '../../toolkit/io';
import { printable } from '../../toolkit/text';

/** Shows progress on standard error: one line that changes on a terminal, and a new line every few seconds in a log. */
export async function withStatus<T>(work: (status: Status) => Promise<T>): Promise<T> {
  const { stderr } = process;
  const milliseconds = stderr.isTTY ? 200 : 5000;
  let [latest, shownAt] = ['', Date.now()];
  const show = () => {
    if (!latest || Date.now() - shownAt < milliseconds) return;
    shownAt = Date.now();
    const line = printable(latest);
    stderr.write(stderr.isTTY ? `\r${line.slice(0, (stderr.columns || 80) - 1)}\u001b[K` : `${line}\n`);
  };
  // The timer updates the line while the work waits. It cannot fire during a computation, so the callback updates the line too.
  const timer = setInterval(show, milliseconds);
  try {
    return await work((line) => {
      latest = line;
      show();
    });
  } finally {
    clearInterval(timer);
    if (stderr.isTTY) stderr.write('\r\u001b[K');
  }
}
