import { GetObjectCommand, PutObjectCommand, paginateListObjectsV2, S3Client } from '@aws-sdk/client-s3';
import type { Environment } from '../../config/environment';
import { UserError } from '../../constructs/user-error';
import { snapshotBucket } from '../../stacks/names';
import { awsAccess, awsRefusal } from '../clients/aws';

/** A Vault cluster. */
export interface ClusterIdentity {
  readonly name: string;
  readonly id: string;
}

export interface ListedSnapshot {
  /** Time of the snapshot, such as `20261122_010000`. Snapshots taken before a restore have a suffix. */
  readonly name: string;
  /** Time of its upload, as S3 reports it. Whoever can write a snapshot can give it any name. */
  readonly takenAt: Date;
  readonly bytes: number;
}

export interface StoredSnapshot extends ListedSnapshot {
  readonly archive: Buffer;
  /** Cluster that the snapshot is from. @default - unknown: the snapshot was uploaded by hand */
  readonly cluster?: ClusterIdentity;
}

/** Suffix of snapshots that were taken before a restore. `latest` ignores them. */
export const beforeRestore = '-before-restore';

/** Snapshots of one environment in S3, with a folder for each. Nothing here deletes them. */
export class SnapshotStore {
  private constructor(
    private readonly s3: S3Client,
    readonly bucket: string,
    private readonly environment: string,
  ) {}

  /**
   * @param owner Environment whose snapshots these are.
   * @param reader Environment that needs them. It reads copies in its own region. After a recovery, it reads the snapshots of its replica
   *   environment in their region. @default - the owner
   * @throws UserError if the owner has no snapshots in that region.
   */
  static of(owner: Environment, reader = owner): SnapshotStore {
    const { region } = owner.seal.replicaOf === reader.name ? owner : reader;
    if (owner.region !== region && owner.seal.recoveryRegion !== region) {
      throw new UserError(
        `${owner.name} has no copies of its snapshots in ${region}. Use an environment in ${owner.seal.recoveryRegion ?? owner.region}.`,
      );
    }
    const bucket = snapshotBucket(owner, owner.region === region ? undefined : region);
    return new SnapshotStore(new S3Client(awsAccess({ region })), bucket, owner.name);
  }

  /** Newest first. */
  async list(): Promise<readonly ListedSnapshot[]> {
    const found: ListedSnapshot[] = [];
    const pages = paginateListObjectsV2({ client: this.s3 }, { Bucket: this.bucket, Prefix: `${this.environment}/` });
    await this.request(async () => {
      for await (const { Contents = [] } of pages) {
        for (const { Key = '', Size: bytes = 0, LastModified: takenAt = new Date(0) } of Contents) {
          const [, name] = /^[^/]+\/(\d{8}_\d{6}[^/]*)\/vault-raft\.snap$/.exec(Key) ?? [];
          if (name) found.push({ name, takenAt, bytes });
        }
      }
    });
    return found.sort((a, b) => b.takenAt.getTime() - a.takenAt.getTime());
  }

  /** @param name Name of a snapshot, or `latest`. That ignores a snapshot whose name differs from its upload by more than an hour. */
  async read(name: string): Promise<StoredSnapshot> {
    const listed = (await this.list()).find((one) =>
      name === 'latest' ? !one.name.endsWith(beforeRestore) && isNamedByTime(one) : one.name === name,
    );
    if (!listed) throw new UserError(`There is no snapshot '${name}' in s3://${this.bucket}/${this.environment}/.`);
    return this.request(async () => {
      // The SDK verifies the checksum that S3 has stored.
      const object = { Bucket: this.bucket, Key: this.keyOf(listed.name), ChecksumMode: 'ENABLED' } as const;
      const { Body, Metadata = {} } = await this.s3.send(new GetObjectCommand(object));
      const { 'cluster-id': id, 'cluster-name': clusterName = '' } = Metadata;
      const archive = Buffer.from((await Body?.transformToByteArray()) ?? []);
      return { ...listed, archive, ...(id && { cluster: { id, name: clusterName } }) };
    });
  }

  /** Uploads a snapshot. @param suffix Suffix of its name. @default - none */
  async add(archive: Buffer, cluster: ClusterIdentity, suffix = '', now = new Date()): Promise<ListedSnapshot> {
    const name = `${nameAt(now)}${suffix}`;
    const object = new PutObjectCommand({
      Bucket: this.bucket,
      Key: this.keyOf(name),
      Body: archive,
      // A bucket with object lock requires a checksum.
      ChecksumAlgorithm: 'SHA256',
      // Never replaces a snapshot.
      IfNoneMatch: '*',
      Tagging: `kept=${now.getUTCDay() === 0 ? 'weekly' : 'daily'}`,
      Metadata: { 'cluster-id': cluster.id, 'cluster-name': cluster.name },
    });
    await this.request(() => this.s3.send(object, { requestTimeout: 600_000 }));
    return { name, takenAt: now, bytes: archive.length };
  }

  private keyOf(name: string): string {
    return `${this.environment}/${name}/vault-raft.snap`;
  }

  private async request<T>(send: () => Promise<T>): Promise<T> {
    return send().catch((error) => {
      throw awsRefusal(`Cannot use the bucket ${this.bucket}`, error);
    });
  }
}

/** Name of a snapshot that is taken at `time`: `20261122_010000`. */
export function nameAt(time: Date): string {
  return time.toISOString().replace(/[-:]/g, '').replace('T', '_').slice(0, 15);
}

function isNamedByTime({ name, takenAt }: ListedSnapshot): boolean {
  const named = new Date(name.replace(/^(....)(..)(..)_(..)(..)(..).*/, '$1-$2-$3T$4:$5:$6Z'));
  return Math.abs(named.getTime() - takenAt.getTime()) <= 3_600_000;
}
