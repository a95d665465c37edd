import { UserError } from '../constructs/user-error';
import type { Io } from './io';

export interface Confirmation {
  /** What will happen, as whole sentences. */
  readonly question: string;
  /** What the user must type, such as the name of an environment. */
  readonly word: string;
  /** Completes "Nothing was …". */
  readonly action: string;
  /** What to do if no person can be asked. @default - a pipe can give the answer */
  readonly withoutTerminal?: string;
}

/** Asks to type a word. @throws UserError for any other answer, or if nobody can be asked. */
export async function confirm(io: Io, { question, word, action, withoutTerminal }: Confirmation): Promise<void> {
  if (withoutTerminal && !io.isInteractive) throw new UserError(`Nothing was ${action}. ${withoutTerminal}`);
  const answer = await io.ask(`${question} Type ${word} to confirm: `);
  if (answer !== word) throw new UserError(`Nothing was ${action}, because you did not confirm.`);
}
