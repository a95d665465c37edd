import { UserError } from '../../constructs/user-error';
import type { Io } from '../io';

interface Questionnaire<Field extends string> {
  /** In the order in which they are asked. */
  readonly questions: Readonly<Partial<Record<Field, string>>>;
  /** Answers that an empty line gives. */
  readonly proposed: Readonly<Partial<Record<Field, string>>>;
  /** @throws UserError if an answer is not valid. */
  check(answers: Partial<Record<Field, string>>): void;
  /** Returns the error for an answer that has no proposal and cannot be asked for. */
  missing?(field: Field): string;
}

/**
 * Asks for the answers that are not given. Without a terminal, the proposals are used. A person is asked again after a mistake.
 *
 * @throws UserError if a given answer is not valid, or if one without a proposal is missing.
 */
export async function answersTo<Field extends string>(
  io: Io,
  { questions, proposed, check, missing = (field) => `${field}: is missing.` }: Questionnaire<Field>,
  given: Partial<Record<Field, string>>,
): Promise<Partial<Record<Field, string>>> {
  check(given);
  const answers = { ...given };
  for (const field of Object.keys(questions) as Field[]) {
    const proposal = proposed[field];
    while (answers[field] === undefined) {
      if (!io.isInteractive && proposal === undefined) throw new UserError(missing(field));
      const hint = proposal === undefined ? '' : ` [${proposal}]`;
      const answer = (io.isInteractive && (await io.ask(`${questions[field]}${hint}: `))) || (proposal ?? '');
      try {
        check({ ...answers, [field]: answer });
        answers[field] = answer;
      } catch (error) {
        if (!io.isInteractive) throw error;
        io.info((error as Error).message);
      }
    }
  }
  return answers;
}
