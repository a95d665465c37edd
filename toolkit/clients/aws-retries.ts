import { pauseAfter } from '../../checks/retries';

/**
 * What the SDK reports of a failed attempt.
 *
 * @public The declarations of other files name it.
 */
export interface Failure {
  readonly errorType: string;
  readonly retryAfterHint?: Date;
}

/** @public The declarations of other files name it. */
export interface RetryToken {
  getRetryCount(): number;
  getRetryDelay(): number;
}

const token = (count: number, delay: number): RetryToken => ({
  getRetryCount: () => count,
  getRetryDelay: () => delay,
});

/**
 * The policy for retries, as a strategy of the AWS SDK. The SDK does not report whether a request is a read. So each write to AWS must be
 * safe to repeat: it has a client token or a condition, or it sets a value.
 */
export const retryStrategy = {
  acquireInitialRetryToken: async (): Promise<RetryToken> => token(0, 0),
  /** @throws Error if the request is not repeated. The SDK then throws the error of AWS. */
  async refreshRetryTokenForRetry(last: RetryToken, { errorType, retryAfterHint }: Failure): Promise<RetryToken> {
    const attempt = last.getRetryCount() + 1;
    const kind = ({ THROTTLING: 'throttled', TRANSIENT: 'interrupted' } as const)[errorType];
    const pause = kind && pauseAfter(attempt, { kind, retryAfter: retryAfterHint?.toISOString() });
    if (pause === undefined) throw new Error('The request is not repeated.');
    return token(attempt, pause);
  },
  recordSuccess: (): void => {},
};
