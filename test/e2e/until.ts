import { poll } from '../../cli/poll';

/** Waits for something in a cluster. @throws Error with the last reason after ten minutes. */
export async function until(check: () => Promise<true | string>): Promise<void> {
  const outcome = await poll(() => check().then((answer) => (answer === true ? {} : answer)), 600, 5);
  if (typeof outcome === 'string') throw new Error(outcome);
}
