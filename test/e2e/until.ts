import { until as untilResult } from '../drills/until';

/** Waits for something in a cluster. @throws Error with the last reason after ten minutes. */
export async function until(check: () => Promise<true | string>): Promise<void> {
  await untilResult(() => check().then((answer) => (answer === true ? {} : answer)), 600, 2);
}
