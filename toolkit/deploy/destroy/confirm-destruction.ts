import { confirm } from '../../confirm';
import type { Caller, Target } from '../../context';

/** Asks to type `word`. @throws UserError for any other answer, or without a terminal. */
export function confirmDestruction({ environment, io }: Caller & Target, word: string): Promise<void> {
  return confirm(io, {
    question: `Destroy all this in account ${environment.account}, ${environment.region}?`,
    word,
    action: 'destroyed',
    withoutTerminal: 'Run this in a terminal, to confirm it.',
  });
}
