import type { Environment } from '../environment';
import { keyOfTag, requiredTags } from '../schema/tags';
import type { Mistake } from './mistake';

/** AWS allows 50 tags on a resource. Constructs, EKS and controllers in the cluster add their own. */
const MOST = 40;

export function* tagMistakes({ name, tags }: Environment): Iterable<Mistake> {
  const keys = Object.keys(tags);
  const missing = requiredTags.find((key) => tags[keyOfTag(tags, key)] === undefined);
  if (missing)
    yield [
      'tags',
      `'${missing}' is missing. Every environment has this tag. You can also spell it CostCenter or cost_center.`,
    ];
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
