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
    /** Team that is responsible for the namespace. It becomes the label `owner`, so it has no blanks. */
    owner: text(/^[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/, 'the value of a label. Write a name without blanks.'),
    /** Whether tenants should run their applications here. Tenants find the namespace in `applications.namespaces` of their props. @default false */
    applications: z.boolean().default(false),
    /** Whether its pods can connect to Vault. They also can if a `Deployment` there has `callsVault`, or a delivery by the agent. @default false */
    vault: z.boolean().default(false),
    /**
     * Who can connect to its pods, by TCP port: `{ 8080: ['web'] }`. A caller is one of `namespaces`, `vault` (for a database in this namespace) or
     * `load-balancer`.
     *
     * @default - nobody
     */
    callers: z.record(port, distinct(z.string()).min(1)).default({}),
    /** Ranges outside the cluster that its pods can connect to, by TCP port: `{ 5432: ['10.200.0.0/24'] }`. @default - none */
    connects: z.record(port, distinct(cidr).min(1)).default({}),
    /** Port that Prometheus reads metrics from. @default - none */
    metricsPort: whole(1, 65_535).optional(),
    /** CPU cores that all of its pods together can request, 1 to 10000. @default 4 */
    cpu: whole(1, 10_000).default(4),
    /** Memory that all of its pods together can use, 1 to 100000. @default 8 */
    memoryGiB: whole(1, 100_000).default(8),
  }),
);
