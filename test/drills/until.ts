import { poll } from '../../toolkit/poll';

/** @throws Error with the last sentence, where `ask` still answers one when time is up; a request that fails is one too. */
export async function until<T extends object>(
  ask: () => Promise<T | string>,
  seconds = 60,
  pauseSeconds?: number,
): Promise<T> {
  const answer = await poll(ask, seconds, pauseSeconds);
  if (typeof answer !== 'string') return answer;
  throw new Error(`After ${seconds} s ${answer}`);
}
