/** Returns text without control characters and invisible characters. Line breaks, tabs and the colours of this program stay. */
export function withoutControls(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: codes of colours begin with one.
  return text.replace(/(\u001b\[(?:1|2|22|3[1-69])m)|\p{Cf}|[^\P{Cc}\n\t]/gu, '$1');
}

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
