import { withoutControls } from '../../toolkit/control-characters';

/**
 * Runs `work` with a console that removes control characters. Reports contain names from AWS, Vault and Kubernetes that other people chose.
 * With control characters, such a name could overwrite other text on the terminal.
 */
export async function withSafeConsole(work: () => Promise<void>): Promise<void> {
  const { log, error } = console;
  const safe =
    (print: typeof log): typeof log =>
    (...items) =>
      print(...items.map((item) => (typeof item === 'string' ? withoutControls(item) : item)));
  Object.assign(console, { log: safe(log), error: safe(error) });
  try {
    await work();
  } finally {
    Object.assign(console, { log, error });
  }
}
