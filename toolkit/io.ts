/** Messages, progress and questions of a running operation. Its result is its return value. */
export interface Io {
  /** Reports what the operation is doing, or warns. */
  readonly info: (message: string) => void;
  /** Shows a part of the result that cannot wait for the end, such as a plan before its confirmation. */
  print(text: string): void;
  /** Runs long work, and shows its latest status. */
  withStatus<T>(work: (status: Status) => Promise<T>): Promise<T>;
  /** Starts tasks in their order, and shows how each ends. A failure is shown, and does not stop the others. */
  runTasks(tasks: readonly Task[], options?: TaskOptions): Promise<void>;

  /** Whether a person answers questions. Otherwise, the answers come from a pipe. */
  readonly isInteractive: boolean;
  /** Asks for one line. @throws UserError if the input ends, or the question is cancelled. */
  ask(question: string, cancelled?: AbortSignal): Promise<string>;
  /** Asks for a secret, and does not show it. @throws UserError if the input ends. */
  askHidden(question: string, options?: HiddenOptions): Promise<string>;
}

/** Receives one line that describes the progress. Each line replaces the one before. */
export type Status = (line: string) => void;

export interface Task {
  readonly title: string;
  run(status: Status): Promise<TaskOutcome>;
}

export interface TaskOutcome {
  /** Short result, for the end of the title. @default - none */
  readonly summary?: string | undefined;
  /** Why the task did nothing. @default - the task did its work */
  readonly skipped?: string | undefined;
}

export interface TaskOptions {
  /** Number of tasks at a time. @default 1 */
  readonly concurrency?: number;
  /** Whether the list is the result of the operation, as with {@link Io.print}. @default false */
  readonly isResult?: boolean;
}

export interface HiddenOptions {
  /** Accepts a pasted certificate or key with all its lines. */
  readonly pem?: boolean;
  /** What to do about an answer that is refused. @default 'Enter it again.' */
  readonly otherwise?: string;
}
