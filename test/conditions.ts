/** Returns `test`, or a function that skips its test and prints the reason. */
export function testUnless(reason: string | false | undefined) {
  if (!reason) return (title: string, body: () => unknown) => test(title, body as () => void);
  return (title: string, body: () => unknown) => {
    console.error(`SKIPPED ${title}: ${reason}`);
    test.skip(title, body as () => void);
  };
}

/** Undoes what each test of the file does to variables and with spies. All files of a worker share one process. */
export function restoreAfterEach(): void {
  let before: NodeJS.ProcessEnv;
  beforeEach(() => {
    before = { ...process.env };
  });
  afterEach(() => {
    jest.restoreAllMocks();
    for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
    Object.assign(process.env, before);
  });
}
