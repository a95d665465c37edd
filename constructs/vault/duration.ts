import type { IConstruct } from 'constructs';
import { shown } from '../explain';
import { UserError } from '../user-error';

/**
 * A length of time with its unit. Vault counts in whole seconds.
 *
 * @example
 * kv.secret('session', { fields: { key: random(32) }, rotation: Duration.days(30) });
 */
export class Duration {
  /** Returns a duration of `amount` seconds. */
  static seconds(amount: number): Duration {
    return new Duration(amount, 1, 'seconds');
  }

  /** Returns a duration of `amount` minutes. */
  static minutes(amount: number): Duration {
    return new Duration(amount, 60, 'minutes');
  }

  /** Returns a duration of `amount` hours. */
  static hours(amount: number): Duration {
    return new Duration(amount, 3600, 'hours');
  }

  /** Returns a duration of `amount` days, of 24 hours each. */
  static days(amount: number): Duration {
    return new Duration(amount, 86_400, 'days');
  }

  private readonly total: number;

  /** @throws unless the time is a positive whole number of seconds. Vault would replace a TTL of zero by its default. */
  private constructor(
    private readonly amount: number,
    secondsEach: number,
    private readonly unit: string,
  ) {
    this.total = typeof amount === 'number' ? amount * secondsEach : Number.NaN;
    if (!Number.isSafeInteger(this.total) || this.total <= 0) {
      throw new UserError(
        `Duration.${unit}(${shown(amount)}) is not a positive number of whole seconds. Use at least 1 second.`,
      );
    }
  }

  /** Returns the length in seconds. */
  toSeconds(): number {
    return this.total;
  }

  /** Returns the duration as it was written, for example `30 days`. */
  toString(): string {
    return `${this.amount} ${this.amount === 1 ? this.unit.slice(0, -1) : this.unit}`;
  }
}

/**
 * Refuses a `ttl` above `maxTtl`, and either above a limit. Vault would shorten it without an error.
 *
 * @param place Construct, or start of the message.
 * @param limits Each with its name, for example `the maximum of 'shop/db/'`.
 */
export function checkLifetime(
  place: IConstruct | string,
  { ttl, maxTtl }: { readonly ttl: Duration; readonly maxTtl?: Duration },
  ...limits: readonly (readonly [name: string, Duration])[]
): void {
  const [prop, longest] = maxTtl ? ['maxTtl', maxTtl] : ['ttl', ttl];
  for (const [given, value, name, limit] of [
    ['ttl', ttl, prop, longest] as const,
    ...limits.map(([name, limit]) => [prop, longest, name, limit] as const),
  ]) {
    if (value.toSeconds() <= limit.toSeconds()) continue;
    const path = typeof place === 'string' ? place : place.node.path;
    throw new UserError(`${path}: ${given}: ${value} is longer than ${name}, ${limit}. Use at most ${limit}.`);
  }
}
