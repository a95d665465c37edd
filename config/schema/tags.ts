import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { tagKey, tagValue } from '../../constructs/formats';
import type { Environment } from '../environment';
import type { Mistake } from './formats';

/** Tags that every environment has. */
export const requiredTags = ['owner', 'environment', 'cost-centre'] as const;

/** Constructs, EKS and controllers in the cluster write these keys. */
const RESERVED = /^(Name$|CSIVolumeName$|eks:|([\w-]+\.)*(kubernetes\.io|k8s\.io|k8s\.aws|aws\.com)\/)/i;

/** AWS allows 50 tags on a resource. Constructs, EKS and controllers in the cluster add their own. */
const MOST = 40;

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

export function* tagMistakes({ name, tags }: Environment): Iterable<Mistake> {
  const keys = Object.keys(tags);
  const missing = requiredTags.find((key) => tags[key] === undefined);
  if (missing) yield ['tags', `'${missing}' is missing. Every environment has this tag.`];
  if (tags['environment'] !== name) {
    yield [
      'tags.environment',
      `'${tags['environment']}' is not the name of this environment. Remove the tag: '${name}' is the default.`,
    ];
  }
  if (keys.length > MOST) {
    yield ['tags', `${keys.length} tags are too many. Use at most ${MOST}: AWS allows 50, and controllers add theirs.`];
  }
  for (const [index, key] of keys.entries()) {
    const other = keys.slice(0, index).find((one) => one.toLowerCase() === key.toLowerCase());
    if (other) yield [`tags.${key}`, `IAM does not tell '${key}' from '${other}'. Remove one.`];
  }
}
