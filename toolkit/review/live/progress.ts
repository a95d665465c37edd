import { printable } from '../../text';
import type { Pace } from './pace';
import type { OnProgress } from './reader';

/** Shows progress on standard error: one line that changes on a terminal, and a new line every few seconds in a log. */
export async function withProgress<T>(pace: Pace, work: (onProgress: OnProgress) => Promise<T>): Promise<T> {
  const { stderr } = process;
  const milliseconds = stderr.isTTY ? 200 : 5000;
  let [latest, shownAt] = ['', Date.now()];
  const show = () => {
    if (Date.now() - shownAt < milliseconds) return;
    shownAt = Date.now();
    const line = printable(`Reading Vault. ${latest}${pace.isThrottled ? ' (waiting for its rate limit)' : ''}`);
    stderr.write(stderr.isTTY ? `\r${line.slice(0, (stderr.columns || 80) - 1)}\u001b[K` : `${line}\n`);
  };
  // The timer updates the line while requests wait. It cannot fire while the report is computed, so the callback updates the line too.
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
