/** `maybe`: the answer depends on something that is not known before the request is sent. */
export type Answer = 'yes' | 'no' | 'maybe';

export function answerOf(isTrue: boolean): Answer {
  return isTrue ? 'yes' : 'no';
}

export function not(answer: Answer): Answer {
  return answer === 'maybe' ? answer : answerOf(answer === 'no');
}

export function anyOf(answers: readonly Answer[]): Answer {
  if (answers.includes('yes')) return 'yes';
  return answers.includes('maybe') ? 'maybe' : 'no';
}

export function allOf(answers: readonly Answer[]): Answer {
  return not(anyOf(answers.map(not)));
}
