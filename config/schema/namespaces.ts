import { z } from 'zod';
import { cidr, text, whole } from '../../constructs/formats';
import { distinct, keyName } from './formats';

/** Stands for the load balancers in the public subnets, as a caller. */
export const loadBalancer = 'load-balancer';

const port = text((value) => /^[1-9]\d*$/.test(value) && Number(value) <= 65_535, 'a TCP port. Write it as 8080.');

export const namespaces = z.record(
  keyName(
    /^(?!(default|vault|kube-.*|load-balancer)$)[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/,
    'a name for a namespace of an application. Use lower-case letters, digits and -, and no name of the platform.',
  ),
  z.strictObject({
    /** Team that answers for it. */
    owner: text(/^[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/, 'the value of a label. Write a name without blanks.'),
    /** Whether tenants run their applications here. They get these namespaces in `applications` of their props. @default false */
    applications: z.boolean().default(false),
    /** Whether its pods can connect to Vault. @default - if a Deployment of this program needs it */
    vault: z.boolean().default(false),
    /** Who can connect to its pods, by port: names of namespaces, `vault` for a database, or `load-balancer`. @default - nobody */
    callers: z.record(port, distinct(z.string()).min(1)).default({}),
    /** Blocks outside the cluster that its pods can connect to, by port, such as those of databases. @default - none */
    connects: z.record(port, distinct(cidr).min(1)).default({}),
    /** Port that Prometheus reads metrics from. @default - none */
    metricsPort: whole(1, 65_535).optional(),
    /** CPU cores that all of its pods together can request. @default 4 */
    cpu: whole(1, 10_000).default(4),
    /** Memory that all of its pods together can use. @default 8 */
    memoryGiB: whole(1, 100_000).default(8),
  }),
);
