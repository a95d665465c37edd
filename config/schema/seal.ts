import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { region, roleArn } from '../../constructs/formats';
import { environmentName } from './formats';

/** The KMS key that unseals Vault. */
export const seal = z.strictObject({
  /**
   * The only IAM role that can disable the key, schedule its deletion, or delete states and snapshots. False: no role can.
   *
   * @default - `breakGlass` of the organization
   */
  breakGlassRoleArn: z
    .union([roleArn, z.literal(false)], {
      error: ({ input }) =>
        `${shown(input)} is not the ARN of an IAM role. Write it as arn:aws:iam::111122223333:role/path/name, or false for none.`,
    })
    .optional(),
  /** Region that gets a replica of the key and copies of snapshots, for an environment that recovers this one. @default - none */
  recoveryRegion: region.optional(),
  /** Environment that this one recovers, with a replica of its key in this region. @default - none: this one has its own key */
  replicaOf: environmentName.optional(),
});
