import { ask } from '../cli/terminal/prompt';
import { UserError } from '../constructs/user-error';
import { colour } from './text';

/**
 * Asks to type `word`, such as the name of an environment.
 *
 * @param question What will happen, as whole sentences.
 * @param done Completes "Nothing was …".
 * @throws UserError for any other answer.
 */
export async function confirmByTyping(question: string, word: string, done: string): Promise<void> {
  const answer = await ask(colour.bold(`${question} Type ${word} to confirm: `));
  if (answer !== word) throw new UserError(`Nothing was ${done}, because you did not confirm.`);
}
