import { z } from 'zod';
import { bucketName } from '../../constructs/formats';
import { certificateArn } from '../../constructs/platform/public-ingress';
import { distinct } from './formats';

/** HTTPS from the internet to applications. */
export const ingress = z.strictObject({
  /** Certificates in AWS Certificate Manager, in the region of the environment. */
  certificateArns: distinct(certificateArn).min(1),
  /** Bucket for access logs, with a policy that lets Elastic Load Balancing write. @default - no access logs */
  accessLogBucket: bucketName.exactOptional(),
});
