import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, refersTo } from '../../../synth/terraform-json';
import type { Finding } from '../guardrail';

/**
 * Finds the buckets without a safe resource of `type` in the same stack. Since version 4 of the AWS provider, each property of a bucket has its
 * own resource.
 */
export function bucketsWithout(
  stack: SynthesizedStack,
  type: string,
  isSafe: (config: Block) => boolean,
  fix: string,
): readonly Finding[] {
  const safe = stack.resources(type).filter(({ config }) => isSafe(config));
  const isCovered = (bucket: SynthesizedElement) => safe.some(({ config }) => refersTo(config['bucket'], bucket));
  return stack
    .resources('aws_s3_bucket')
    .filter((bucket) => !isCovered(bucket))
    .map((at) => ({ at, fix }));
}
