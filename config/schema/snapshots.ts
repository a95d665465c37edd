import { z } from 'zod';
import { text } from '../../constructs/formats';

const HOUR = /([01]?\d|2[0-3])/.source;

export const snapshots = z.strictObject({
  /**
   * Cron schedule in UTC, such as `30 1,13 * * *`. Day and month must be `*`, and ranges are not possible. Production needs a snapshot every day.
   *
   * @default '0 1 * * *'
   */
  schedule: text(
    new RegExp(`^[0-5]?\\d (\\*(/([1-9]|1\\d|2[0-3]))?|${HOUR}(,${HOUR})*) \\* \\* (\\*|[0-6](,[0-6])*)$`),
    "a schedule for snapshots. Write minute, hours and days of the week, for example '0 1 * * *' or '30 1,13 * * 0'.",
  ).default('0 1 * * *'),
  /**
   * Days that a snapshot is locked, 1 to 3650, and in production at least 30. S3 then deletes it. Outside production, this also applies to audit
   * logs.
   *
   * @default 30
   */
  retentionDays: z.int().min(1).max(3650).default(30),
  /**
   * Days after which S3 deletes the snapshots of Sundays: more than `retentionDays`, and at most 3650. The lock still ends after `retentionDays`.
   *
   * @default - as for other snapshots
   */
  weeklyRetentionDays: z.int().max(3650).optional(),
});
