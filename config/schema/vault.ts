import { z } from 'zod';
import { isHost, text } from '../../constructs/formats';
import { publicCidrs } from './formats';
import { instanceType } from './instance-types';

const hostname = text(
  /^(?=.{4,253}$)(?!.*\.(?:svc|local)$)(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z](?:[a-z0-9-]{0,61}[a-z0-9])$/,
  'a host name outside the cluster. Write it in lower case without scheme and port, for example vault.example.org.',
);

export const vault = z.strictObject({
  /** Number of servers. With 3, one can fail; with 5, two. */
  nodes: z.literal([3, 5]),
  /** Instance type of Vault's own nodes. @default 'm6i.large' */
  instanceType: instanceType.default('m6i.large'),
  /** Memory of each Vault server: at least 512, and in production 2048. The snapshot job needs as much on a node of `cluster.nodeGroups`. @default 4096 */
  memoryMiB: z.int().min(512).default(4096),
  /** CPU of each Vault server, in thousandths of a core, at least 100. @default 1000 */
  cpuMillis: z.int().min(100).default(1000),
  /** Size of the data volume of each Vault server, 1 to 16384. To grow it later, run `strongroom resize` before the apply. @default 20 */
  dataGiB: z.int().min(1).max(16_384).default(20),
  /** Size of the audit volume of each Vault server, 1 to 16384. To grow it later, run `strongroom resize` before the apply. @default 20 */
  auditGiB: z.int().min(1).max(16_384).default(20),
  /** Where the audit volume is mounted. @default '/vault/audit' */
  auditFolder: text(/^(\/[\w-]+)+$/, 'a folder. Write it as /vault/audit.').default('/vault/audit'),
  /** Public ranges that Vault may call by HTTPS. With `[]`, it cannot reach the internet. @default - `outboundCidrs` of the organization */
  outboundCidrs: publicCidrs.optional(),
  /**
   * Whether Vault reaches S3 and IAM through VPC endpoints. Without them, `outboundCidrs` needs the addresses of both.
   *
   * @default - `true` if `outboundCidrs` is empty, here or in the organization. Without `existing.network`, also if `vault.outboundCidrs` is set and
   * lacks 0.0.0.0/0. Otherwise `false`
   */
  s3AndIamEndpoints: z.boolean().optional(),
  /**
   * Whether holders of recovery shares can generate a root token without a login. Set it only while nobody can log in (docs/runbooks/no-login.md).
   *
   * @default false
   */
  rootWithoutLogin: z.boolean().optional(),
  /** Internal load balancer for the clients in `network.clientCidrs`. @default - none: only pods of the cluster reach Vault */
  loadBalancer: z
    .strictObject({
      /** DNS name that clients use, such as `vault.example.org`. Vault's certificate contains it. */
      hostname,
    })
    .optional(),
});

/** Address of a database server, as its certificate names it. */
export const database = z.strictObject({
  /** Name of the server, as in its certificate. */
  host: text(
    (value) => isHost(value) && value === value.toLowerCase(),
    'a host. Write the name or address alone, for example postgres.shop.svc, and the port in port.',
  ),
  /** TCP port of the server, 1 to 65535. @default - the usual port of the database */
  port: z.int().min(1).max(65_535).exactOptional(),
  /** PEM of the CA that signed its certificate. @default - the CAs that Vault's image trusts */
  ca: z.string().exactOptional(),
});
