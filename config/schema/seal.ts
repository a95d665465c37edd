import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { region, roleArn } from '../../constructs/formats';
import { environmentName } from './formats';

/** The KMS key that unseals Vault. */
export const seal = z.strictObject({
  /**
   * The only IAM role that can disable or delete the key, delete states, and change the settings that protect snapshots. With `false`, no role can
   * delete the key or a state.
   *
   * @default - the role `roles.breakGlass`. With `replicaOf`, none
   */
  breakGlassRoleArn: z
    .union([roleArn, z.literal(false)], {
      error: ({ input }) =>
        `${shown(input)} is not the ARN of an IAM role. Write it as arn:aws:iam::111122223333:role/path/name, or false for none.`,
    })
    .optional(),
  /** Region that gets a replica of the key and copies of snapshots, for an environment that recovers this one. @default - none */
  recoveryRegion: region.optional(),
  /**
   * Name of the environment that this one recovers. That one needs the same account, and this region as its `recoveryRegion`.
   *
   * @default - none: this environment has its own key
   */
  replicaOf: environmentName.optional(),
});
