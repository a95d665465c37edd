import { X509Certificate } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { z } from 'zod';
import { listed, shown } from '../../constructs/explain';
import { isHost, text } from '../../constructs/formats';
import { isWithin } from '../../constructs/network/cidr';
import { databasePorts } from '../../constructs/vault/engines/databases/address';
import { folders } from '../../constructs/vault-server/names';
import type { Environment } from '../environment';
import { type Mistake, publicCidrs } from './formats';
import { instanceType, roomOn } from './instance-types';

const hostname = text(
  /^(?=.{4,253}$)(?!.*\.(?:svc|local)$)(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z](?:[a-z0-9-]{0,61}[a-z0-9])$/,
  'a host name outside the cluster. Write it in lower case without scheme and port, for example vault.example.org.',
);

export const outboundCidrs = publicCidrs.min(1, {
  error:
    "The list is empty, but IAM roles log in through IAM's public address. Use '0.0.0.0/0', or those of your firewall.",
});

export const vault = z.strictObject({
  nodes: z.literal([3, 5]),
  /** Instance type of Vault's own nodes. @default 'm6i.large' */
  instanceType: instanceType.default('m6i.large'),
  /** Memory of each Vault server. The snapshot job gets as much. @default 4096 */
  memoryMiB: z.int().min(512).default(4096),
  /** CPU of each Vault server, in thousandths of a core. @default 1000 */
  cpuMillis: z.int().min(100).default(1000),
  /** Size of the data volume of each Vault server. @default 20 */
  dataGiB: z.int().min(1).max(16_384).default(20),
  /** Size of the audit volume of each Vault server. @default 20 */
  auditGiB: z.int().min(1).max(16_384).default(20),
  /** Where the audit volume is mounted. @default '/vault/audit' */
  auditFolder: text(/^(\/[\w-]+)+$/, 'a folder. Write it as /vault/audit.').default('/vault/audit'),
  /** Public addresses that Vault may call by HTTPS, with those of S3 in this region. @default - those of the organization */
  outboundCidrs: outboundCidrs.optional(),
  /** Internal load balancer for clients outside the cluster. @default - none: only pods of the cluster reach Vault */
  loadBalancer: z.strictObject({ hostname }).optional(),
});

/** Address of a database server, as its certificate names it. */
export const database = z.strictObject({
  host: text(
    (value) => isHost(value) && value === value.toLowerCase(),
    'a host. Write the name or address alone, for example postgres.kgc.svc, and the port in port.',
  ),
  /** @default - the usual port of its kind */
  port: z.int().min(1).max(65_535).exactOptional(),
  /** PEM of the CA that signed its certificate. @default - the CAs that Vault's image trusts */
  ca: z.string().exactOptional(),
});

export function* vaultMistakes(environment: Environment): Iterable<Mistake> {
  const { cluster, databases, network, production, vault } = environment;
  const { instanceType, memoryMiB, cpuMillis, auditFolder } = vault;
  const room = roomOn(instanceType);
  const groups = Object.values(cluster.nodeGroups);
  if (memoryMiB > room.memoryMiB) {
    yield [
      'vault.memoryMiB',
      `${memoryMiB} does not fit on ${instanceType}. Use ${room.memoryMiB} at most, or a larger type.`,
    ];
  } else if (
    groups.length > 0 &&
    !groups.some(({ instanceTypes }) => instanceTypes.every((type) => memoryMiB <= roomOn(type).memoryMiB))
  ) {
    yield [
      'vault.memoryMiB',
      `${memoryMiB} does not fit on any group of cluster.nodeGroups, where the snapshot job needs as much. Use a larger type there.`,
    ];
  }
  if (cpuMillis > room.cpuMillis) {
    yield [
      'vault.cpuMillis',
      `${cpuMillis} does not fit on ${instanceType}. Use ${room.cpuMillis} at most, or a larger type.`,
    ];
  }
  if (production && memoryMiB < 2048) {
    yield ['vault.memoryMiB', `${memoryMiB} is too little for production. Use at least 2048.`];
  }
  if (Object.values(folders).some((folder) => `${auditFolder}/`.startsWith(`${folder}/`))) {
    yield ['vault.auditFolder', `'${auditFolder}' is not free in Vault's container. Use /vault/audit.`];
  }
  const ports: readonly number[] = Object.values(databasePorts);
  for (const [name, { host, port, ca }] of Object.entries(databases)) {
    if (isIPv4(host) && ![network.cidr, ...network.databaseCidrs].some((block) => isWithin(`${host}/32`, block))) {
      yield [`databases.${name}.host`, `'${host}' is outside the VPC. Add its subnet to network.databaseCidrs.`];
    }
    if (port !== undefined && !ports.includes(port)) {
      yield [`databases.${name}.port`, `Vault's network policy does not allow ${port}. Use ${listed(ports)}.`];
    }
    if (ca !== undefined && !isCertificate(ca)) {
      yield [
        `databases.${name}.ca`,
        `${shown(ca)} is not a certificate in PEM format. Begin with -----BEGIN CERTIFICATE-----.`,
      ];
    }
  }
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).subject !== undefined;
  } catch {
    return false;
  }
}
