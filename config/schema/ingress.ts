import { z } from 'zod';
import { bucketName } from '../../constructs/formats';
import { certificateArn } from '../../constructs/platform/public-ingress';
import type { Environment } from '../environment';
import { distinct, type Mistake } from './formats';

/** HTTPS from the internet to applications. */
export const ingress = z.strictObject({
  /** Certificates in AWS Certificate Manager, in the region of the environment. */
  certificateArns: distinct(certificateArn).min(1),
  /** Bucket for access logs, with a policy that lets Elastic Load Balancing write. @default - no access logs */
  accessLogBucket: bucketName.exactOptional(),
});

export function* ingressMistakes({ ingress, region }: Environment): Iterable<Mistake> {
  const other = ingress?.certificateArns.findIndex((arn) => arn.split(':')[3] !== region) ?? -1;
  if (other !== -1) {
    yield [
      `ingress.certificateArns.${other}`,
      `'${ingress!.certificateArns[other]}' is not in ${region}. Load balancers need a certificate of their own region.`,
    ];
  }
}
