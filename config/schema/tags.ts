import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { tagKey, tagValue } from '../../constructs/formats';

/** Tags that every environment has. */
export const requiredTags = ['owner', 'environment', 'cost-centre'] as const;

/** Returns the key under which `tags` has a required tag. A company can keep its own spelling of the cost centre, such as `CostCenter`. */
export function keyOfTag(tags: object, tag: (typeof requiredTags)[number]): string {
  const spelt = tag === 'cost-centre' && Object.keys(tags).find((key) => /^cost[-_ ]?cent(re|er)$/i.test(key));
  return spelt || tag;
}

/** Constructs, EKS and controllers in the cluster write these keys. */
const RESERVED = /^(Name$|CSIVolumeName$|eks:|([\w-]+\.)*(kubernetes\.io|k8s\.io|k8s\.aws|aws\.com)\/)/i;

const untrimmed = /^\s|\s$/;

export const trimmedValue = tagValue.refine((value) => !untrimmed.test(value), {
  error: ({ input }) => `${shown(input)} has a blank at an end. Remove it.`,
});

export const tags = z.record(
  tagKey
    .refine((key) => !untrimmed.test(key), {
      error: ({ input }) => `${shown(input)} has a blank at an end. Remove it.`,
    })
    .refine((key) => !RESERVED.test(key), {
      error: ({ input }) => `${shown(input)} is a tag that AWS or Kubernetes controllers write. Use another key.`,
    }),
  trimmedValue,
);
