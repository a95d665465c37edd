import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { url } from '../../constructs/formats';

export const gitops = z.union(
  [
    z.literal(false),
    z.strictObject({
      /** URL of this repository, from which Argo CD reads `manifests/`. @default - `repository` of the organization */
      repository: url.optional(),
    }),
  ],
  { error: ({ input }) => `${shown(input)} is not possible here. Write {} for Argo CD, or false to leave it out.` },
);
