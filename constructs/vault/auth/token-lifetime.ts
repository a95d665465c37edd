import type { IConstruct } from 'constructs';
import { z } from 'zod';
import { shown } from '../../explain';
import { checkLifetime, Duration } from '../duration';
import { durationBetween } from '../formats';

/** Lifetime of the tokens of a login. */
export type TokenLifetime =
  | {
      /** Time until a token expires, unless it is renewed: 1 minute to `maxTtl`. @default Duration.hours(1) */
      readonly ttl?: Duration;
      /** Time after which a token expires even if it is renewed, at most 24 hours. The client then logs in again. @default Duration.hours(8) */
      readonly maxTtl?: Duration;
    }
  | {
      /** Instead of `ttl` and `maxTtl`: the lifetime after each renewal, 1 minute to 24 hours. The token can be renewed without end. @default - none */
      readonly period: Duration;
    };

export type TokenArguments = { tokenTtl: number; tokenMaxTtl: number } | { tokenPeriod: number };

/** 24 hours is `max_lease_ttl` of the server. Vault would shorten a longer lifetime without an error. */
const tokenTtl = durationBetween(Duration.minutes(1), Duration.hours(24)).exactOptional();

export const lifetimeSchema: z.ZodType<TokenLifetime> = z
  .strictObject(
    { ttl: tokenTtl, maxTtl: tokenTtl, period: tokenTtl },
    {
      error: ({ code, input }) =>
        code === 'invalid_type'
          ? `${shown(input)} is not a lifetime. Write it as { ttl: Duration.hours(1) }.`
          : undefined,
    },
  )
  .refine(
    ({ ttl, maxTtl, period }) => !period || (!ttl && !maxTtl),
    'A token with a period has no maximum. Remove ttl and maxTtl, or the period.',
  );

/** Returns the arguments that the roles of all auth methods have in common. */
export function tokenLifetime(construct: IConstruct, lifetime: TokenLifetime): TokenArguments {
  if ('period' in lifetime) return { tokenPeriod: lifetime.period.toSeconds() };
  const { ttl = Duration.hours(1), maxTtl = Duration.hours(8) } = lifetime;
  checkLifetime(`${construct.node.path}: token`, { ttl, maxTtl });
  return { tokenTtl: ttl.toSeconds(), tokenMaxTtl: maxTtl.toSeconds() };
}
