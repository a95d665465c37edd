import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Polls until `check` returns a result instead of a reason, or the timeout expires. A failed check counts as its error's message.
 *
 * @returns the result, or the last reason.
 */
export async function poll<T extends object>(
  check: () => Promise<T | string>,
  seconds: number,
  pauseSeconds = 0.2,
): Promise<T | string> {
  const deadline = Date.now() + seconds * 1000;
  for (;;) {
    const result = await check().catch((error: Error) => error.message);
    if (typeof result !== 'string' || Date.now() >= deadline) return result;
    await sleep(pauseSeconds * 1000);
  }
}
