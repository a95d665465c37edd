import { z } from 'zod';
import { availabilityZone, cidr, kmsKeyArn, text } from '../../constructs/formats';
import { prefixOf } from '../../constructs/network/cidr';
import { existingBucketName, stateFolder } from '../../constructs/state/state-location';
import { existingPlatform } from './existing-platform';
import { distinct, rangeOf } from './formats';

const idOf = (type: string, what: string) =>
  text(new RegExp(`^${type}-([\\da-f]{8}|[\\da-f]{17})$`), `the ID of ${what}. Write it as ${type}-0a1b2c3d4e5f67890.`);

const range = cidr.refine((block) => rangeOf(block) === 'private' && prefixOf(block) >= 16, {
  error: ({ input }) => `${input} is not a private range of /16 or smaller. Write it as 10.16.0.0/16.`,
});

const subnets = z.record(
  availabilityZone,
  z.strictObject({
    /** ID of the subnet, such as `subnet-0a1b2c3d4e5f67890`. */
    id: idOf('subnet', 'a subnet'),
    /** Range of the subnet, for network policies. */
    cidr: range,
  }),
);

const network = z.strictObject({
  /** ID of the VPC, such as `vpc-0a1b2c3d4e5f67890`. */
  vpcId: idOf('vpc', 'a VPC'),
  /** Primary range of the VPC: a private one, /16 or smaller. */
  cidr: range,
  /** Other ranges of the VPC that contain some of the subnets. @default - none */
  secondaryCidrs: distinct(range).default([]),
  /** Subnets of nodes and pods in two or three zones, by a zone such as `eu-central-1a`. */
  privateSubnets: subnets,
  /** Subnets without pods, by zone, for the control plane and `vault.loadBalancer`. @default - the control plane is in `privateSubnets` */
  intraSubnets: subnets.optional(),
  /** Subnets of public load balancers, by zone. `ingress` needs them. @default - none */
  publicSubnets: subnets.optional(),
  /** Ranges of the interface endpoints at which this VPC reaches KMS and STS. @default - none: Vault calls their public addresses */
  endpointCidrs: distinct(range).default([]),
});

const stateBucket = z.strictObject({
  /** Name of the bucket. It must be in the account and the region of the environment, and have versioning. */
  name: existingBucketName,
  /** Folder in the bucket, up to 40 characters. The states are in `<prefix>/<environment>/`, and CI can use nothing else. @default 'strongroom' */
  prefix: stateFolder.max(40).default('strongroom'),
  /** KMS key for the states, if the bucket's policy demands one. @default - a key that `bootstrap` creates */
  keyArn: kmsKeyArn.optional(),
});

/** Parts that something else has created. Strongroom uses them, and never changes or deletes them. */
export const existing = z.strictObject({
  /** A VPC with its subnets, instead of the stack `network`. Its owner provides routes, endpoints and flow logs. @default - created */
  network: network.optional(),
  /** ARN of the KMS key that unseals Vault. With `seal.recoveryRegion`, it must be a multi-Region key with a replica there. @default - created */
  sealKey: kmsKeyArn.optional(),
  /** An S3 bucket for the Terraform states. Others can use it too. @default - created */
  stateBucket: stateBucket.optional(),
  ...existingPlatform,
});
