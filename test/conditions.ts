/** Returns `test`, or a function that skips its test and prints the reason. */
export function testUnless(reason: string | false | undefined) {
  if (!reason) return (title: string, body: () => unknown) => test(title, body as () => void);
  return (title: string, body: () => unknown) => {
    console.error(`SKIPPED ${title}: ${reason}`);
    test.skip(title, body as () => void);
  };
}

/** The variables before the running test. A file and its helpers can both ask for them to be restored. */
let beforeTest: NodeJS.ProcessEnv | undefined;

/** Undoes what each test of the file does to variables and with spies. All files of a worker share one process. */
export function restoreAfterEach(): void {
  beforeEach(() => {
    beforeTest ??= { ...process.env };
  });
  afterEach(() => {
    jest.restoreAllMocks();
    if (beforeTest) restoreVariables(beforeTest);
    beforeTest = undefined;
  });
}

export function restoreVariables(before: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
  Object.assign(process.env, before);
}
