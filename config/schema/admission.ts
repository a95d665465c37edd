import { z } from 'zod';
import { registry } from '../../constructs/formats';
import { enforcements } from '../../constructs/platform/admission-rules';
import { distinct } from './formats';

export const admission = z.strictObject({
  /**
   * What happens to pods and namespaces that break a rule. In a cluster with workloads, begin with `dryrun`, and go on with `warn` and `deny` when no
   * violations are left. With `off`, Gatekeeper is not installed. @default 'deny'
   */
  enforcement: z.enum(['off', ...enforcements]).default('deny'),
  /**
   * Registries that pods of applications may use, or paths in them, such as `ghcr.io/acme`. Those of the platform are always approved.
   *
   * @default - the account's own registry in ECR
   */
  registries: distinct(registry).optional(),
});
