import { createInterface, type ReadLineOptions } from 'node:readline';
import { Writable } from 'node:stream';
import { UserError } from '../constructs/user-error';
import { withoutControls } from './safe-console';

/**
 * Asks for one line. The question goes to standard error, because standard output is for the result.
 *
 * @param interrupted Cancels the question.
 * @throws UserError if the input ends, or the question is cancelled.
 */
export async function ask(question: string, interrupted?: AbortSignal): Promise<string> {
  const answer = await readLine(withoutControls(question), {
    output: process.stderr,
    ...(interrupted && { signal: interrupted }),
  });
  return answer.trim();
}

/**
 * Asks for one line, and does not show what is typed.
 *
 * @throws UserError if the input ends, for example by ctrl-C.
 */
export function askHidden(question: string): Promise<string> {
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  process.stderr.write(withoutControls(question));
  return readLine('', { output, terminal: true }).finally(() => process.stderr.write('\n'));
}

function readLine(question: string, options: Omit<ReadLineOptions, 'input'>): Promise<string> {
  const terminal = createInterface({ input: process.stdin, ...options });
  return new Promise<string>((resolve, reject) => {
    terminal.once('close', () =>
      reject(new UserError('The input ended before there was an answer, so nothing was done.')),
    );
    terminal.question(question, resolve);
  }).finally(() => terminal.close());
}
