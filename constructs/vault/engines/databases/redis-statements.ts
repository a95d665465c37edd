import { text } from '../../../formats';
import { checkArgument } from '../../arguments';
import { Statements } from './statements';

/**
 * Statements for Redis 6 and later. Users can access keys that begin with one prefix. Dangerous commands (`KEYS`, `FLUSHALL`, …) are off,
 * because they ignore prefixes.
 *
 * @example
 * const users = { statements: redis.readWrite('cart:'), ttl: Duration.hours(1) };
 */
export const redis = {
  /** Users who read the keys with a prefix. @param prefix Without a wildcard, for example `cart:`. */
  readOnly(prefix: string): Statements<'redis'> {
    return user(prefix, '+@read');
  },

  /** Users who read and change the keys with a prefix. @param prefix Without a wildcard, for example `cart:`. */
  readWrite(prefix: string): Statements<'redis'> {
    return user(prefix, '+@read', '+@write');
  },
};

const aPrefix = text(/^[\w.:-]+$/, 'a prefix of keys. Write it without a wildcard, for example cart:.');

function user(prefix: string, ...commands: readonly string[]): Statements<'redis'> {
  checkArgument('redis', 'prefix', aPrefix, prefix);
  return new Statements('redis', {
    creation: [JSON.stringify([`~${prefix}*`, '+@connection', ...commands, '-@dangerous'])],
    revocation: [],
  });
}
