import { z } from 'zod';
import { shown } from '../../constructs/explain';

export const backup = z.union(
  [
    z.literal(false),
    z.strictObject({
      /** Days that a backup is locked, 1 to 3650. S3 then deletes it. @default 90 */
      retentionDays: z.int().min(1).max(3650).default(90),
    }),
  ],
  { error: ({ input }) => `${shown(input)} is not possible here. Write false to leave backups out, or an object.` },
);
