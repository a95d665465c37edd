import { z } from 'zod';
import { cidr, text } from '../../constructs/formats';
import { prefixOf } from '../../constructs/network/cidr';
import { routes } from '../../constructs/network/routes';
import { distinct, rangeOf } from './formats';

export const network = z.strictObject({
  /**
   * Private range of the VPC, /16 to /20, such as `10.16.0.0/16`. It cannot overlap another environment's range.
   *
   * @default - **required** without `existing.network`
   */
  cidr: cidr
    .refine((block) => rangeOf(block) === 'private', {
      abort: true,
      error: ({ input }) =>
        `${input} is a ${rangeOf(input as string)} range. Use a private one, for example 10.16.0.0/16.`,
    })
    .refine((block) => /\/(1[6-9]|20)$/.test(block), {
      error: ({ input }) =>
        `${input} does not fit. AWS allows /16 at most, and three tiers of subnets need /20 at least.`,
    })
    .optional(),
  /**
   * Two or three zones, such as `eu-central-1a`. Production needs three. In us-west-1, name the two of your account.
   *
   * @default - the first three usual zones of the region
   */
  availabilityZones: distinct(text(/^[a-z-]+-\d[a-z]$/, 'an availability zone. Write it as ap-southeast-1a.'))
    .min(2)
    .max(3)
    .optional(),
  /**
   * NAT gateways: `single` for all zones, `perAz` for one in each, or `none` if traffic leaves another way. Production refuses `single`.
   *
   * @default - **required** without `existing.network`
   */
  nat: z.enum(['none', 'single', 'perAz']).optional(),
  /**
   * Private ranges of clients outside the cluster, such as peered networks and VPNs. They reach the API server, and Vault's load balancer. For a
   * machine in a private subnet, write its address as /32, and reserve it: pods get addresses from the same subnets. @default - none
   */
  clientCidrs: distinct(
    cidr.refine((block) => rangeOf(block) === 'private', {
      abort: true,
      error: ({ input }) =>
        `${input} is a ${rangeOf(input as string)} range. Use the private range of a connected network, for example 10.200.0.0/16.`,
    }),
  ).default([]),
  /** Ranges of database servers outside the private subnets, each /16 or smaller. Vault can connect to them. @default - none */
  databaseCidrs: distinct(
    cidr.refine((block) => prefixOf(block) >= 16, {
      error: ({ input }) => `${input} is too large. Name the subnets of the databases, /16 or smaller.`,
    }),
  ).default([]),
  /**
   * Routes to the networks of clients and databases: for each private range, the ID of the transit gateway, peering connection or virtual private
   * gateway that leads there. Attach it to the VPC first. Example: `{ '10.200.0.0/16': 'tgw-0a1b2c3d4e5f67890' }`. @default - none
   */
  routes: routes.default({}),
});
