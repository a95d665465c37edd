import { setTimeout as sleep } from 'node:timers/promises';
import { askedPause } from '../../../checks/retries';
import { UserError } from '../../../constructs/user-error';
import { manyConnections } from '../../clients/http';
import type { Answer } from '../../clients/vault';

/** The command fails if Vault throttles every request for this long. */
const patienceMinutes = 10;

/** Limits concurrent requests. When Vault answers with status 429, all requests pause, and the concurrency is halved. */
export class Pace {
  /** Called when Vault has throttled a request. */
  onThrottled: () => void = () => {};
  private window: number = manyConnections;
  private running = 0;
  private readonly waiting: (() => void)[] = [];
  private pausedUntil = 0;
  private nextStart = 0;
  private refusedSince: number | undefined;
  private pauses = 0;

  /** @param perSecond Highest rate of requests. */
  constructor(private readonly perSecond = Number.POSITIVE_INFINITY) {}

  get isThrottled(): boolean {
    return Date.now() < this.pausedUntil;
  }

  /** @throws UserError if Vault does not stop throttling. */
  async send(request: () => Promise<Answer>): Promise<Answer> {
    for (;;) {
      const answer = await this.inTurn(request);
      if (answer.status !== 429) return answer;
    }
  }

  private async inTurn(request: () => Promise<Answer>): Promise<Answer> {
    if (this.running < Math.floor(this.window)) this.running++;
    else await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      while (this.delay() > 0) await sleep(this.delay());
      this.nextStart = performance.now() + 1000 / this.perSecond;
      const answer = await request();
      if (answer.status === 429) this.slowDown(answer);
      else this.speedUp();
      return answer;
    } finally {
      this.running--;
      for (; this.waiting.length > 0 && this.running < Math.floor(this.window); this.running++) this.waiting.shift()!();
    }
  }

  private delay(): number {
    return Math.max(this.pausedUntil - Date.now(), this.nextStart - performance.now());
  }

  private speedUp(): void {
    if (this.isThrottled) return;
    [this.refusedSince, this.pauses] = [undefined, 0];
    this.window = Math.min(manyConnections, this.window + 1 / this.window);
  }

  private slowDown({ retryAfter }: Answer): void {
    // Concurrent requests are often throttled together. Only the first of them reduces the concurrency.
    if (!this.isThrottled) [this.pauses, this.window] = [this.pauses + 1, Math.max(1, this.window / 2)];
    this.refusedSince ??= Date.now();
    const until = Date.now() + Math.max(askedPause(retryAfter), Math.min(10_000, 100 * 2 ** this.pauses));
    if (until - this.refusedSince > patienceMinutes * 60_000) {
      throw new UserError(
        `A rate limit of Vault refuses all requests for more than ${patienceMinutes} minutes. Try again later, and set VAULT_RATE_LIMIT to fewer requests a second than the quota allows.`,
      );
    }
    this.pausedUntil = Math.max(this.pausedUntil, until);
    this.onThrottled();
  }
}
