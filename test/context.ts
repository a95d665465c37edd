import { caller } from '../cli/caller';
import type { Environment } from '../config/environment';
import { UserError } from '../constructs/user-error';
import { loadProject } from '../synth/load-project';
import { awsAccess as accessOf } from '../toolkit/clients/aws';
import type { Context, Target } from '../toolkit/context';
import type { Variables } from '../toolkit/identity';
import type { Io, Status, Task } from '../toolkit/io';

/** Records what an operation reports, and answers its questions from a list. */
export class FakeIo implements Io {
  readonly messages: string[] = [];
  readonly printed: string[] = [];
  readonly questions: string[] = [];
  /** Messages of the tasks that failed. */
  readonly failures: string[] = [];

  constructor(
    private readonly answers: string[] = [],
    readonly isInteractive = answers.length > 0,
  ) {}

  info = (message: string) => void this.messages.push(message);
  print = (text: string) => void this.printed.push(text);
  withStatus = <T>(work: (status: Status) => Promise<T>) => work(() => {});
  runTasks = async (tasks: readonly Task[]) => {
    for (const task of tasks) await task.run(() => {}).catch(({ message }) => this.failures.push(message));
  };
  ask = async (question: string) => {
    this.questions.push(question);
    if (this.answers.length === 0) throw new UserError('The test has no more answers.');
    return this.answers.shift()!;
  };
  askHidden = this.ask;
}

/** An environment, with the logins that this process has now. */
export function targetOf(environment: Environment, variables: Variables = {}): Target {
  return { environment, identity: caller().identity.with(variables) };
}

/** The project of the current folder, with the logins that this process has now. */
export function testContext(io: Io = new FakeIo()): Context {
  return { ...caller(), project: loadProject(), io };
}

/** Configuration for a test's own AWS clients, with the login that this process has now. */
export function awsAccess({ region }: { readonly region: string }) {
  return accessOf(targetOf({ region } as Environment));
}
