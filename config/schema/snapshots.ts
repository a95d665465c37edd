import { z } from 'zod';
import { text } from '../../constructs/formats';

const HOUR = /([01]?\d|2[0-3])/.source;

export const snapshots = z.strictObject({
  /** Cron schedule in UTC: minute, hours, `*`, `*` and days of the week. @default '0 1 * * *' */
  schedule: text(
    new RegExp(`^[0-5]?\\d (\\*(/([1-9]|1\\d|2[0-3]))?|${HOUR}(,${HOUR})*) \\* \\* (\\*|[0-6](,[0-6])*)$`),
    "a schedule for snapshots. Write minute, hours and days of the week, for example '0 1 * * *' or '30 1,13 * * 0'.",
  ).default('0 1 * * *'),
  /** Days that a snapshot is locked. S3 then deletes it. @default 30 */
  retentionDays: z.int().min(1).max(3650).default(30),
  /** Days after which S3 deletes the snapshots of Sundays. @default - `retentionDays` */
  weeklyRetentionDays: z.int().max(3650).optional(),
});
