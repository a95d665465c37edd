import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  GetObjectCommand,
  PutObjectCommand,
  type PutObjectCommandInput,
  paginateListObjectsV2,
  type S3Client,
  type S3ServiceException,
} from '@aws-sdk/client-s3';
import { pauseAfter } from '../../../checks/retries';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { snapshotBucket } from '../../../stacks/names';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import { type Content, chunksOf } from '../../clients/content';
import type { Caller, Target } from '../../context';
import type { Io } from '../../io';
import { TemporaryFile } from './temporary-file';
import { reported } from './transfer-progress';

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
  readonly archive: Content;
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
    private readonly io: Io | undefined,
  ) {}

  /**
   * @param target The environment that needs the snapshots. It reads copies in its own region. After a recovery, it reads the snapshots of
   *   its replica environment in their region. Its `io` gets the progress of long transfers.
   * @param owner Environment whose snapshots these are. @default - the environment of the target
   * @throws UserError if the owner has no snapshots in that region.
   */
  static of(target: Target & Partial<Caller>, owner: Environment = target.environment): SnapshotStore {
    const { environment: reader, io } = target;
    const { region } = owner.seal.replicaOf === reader.name ? owner : reader;
    if (owner.region !== region && owner.seal.recoveryRegion !== region) {
      throw new UserError(
        `${owner.name} has no copies of its snapshots in ${region}. Use an environment in ${owner.seal.recoveryRegion ?? owner.region}.`,
      );
    }
    const bucket = snapshotBucket(owner, owner.region === region ? undefined : region);
    return new SnapshotStore(bucketClient(target, { region, owner: owner.account }), bucket, owner.name, io);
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

  /**
   * Downloads a snapshot to a temporary file.
   *
   * @param name Name of a snapshot, or `latest`. That ignores a snapshot whose name differs from its upload by more than an hour.
   */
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
      const archive = await TemporaryFile.of(reported(this.io, 'Downloaded from S3:', Body as Readable, listed.bytes));
      return { ...listed, archive, ...(id && { cluster: { id, name: clusterName } }) };
    });
  }

  /** Uploads a snapshot. @param suffix Suffix of its name. @default - none */
  async add(archive: Content, cluster: ClusterIdentity, suffix = '', now = new Date()): Promise<ListedSnapshot> {
    const name = `${nameAt(now)}${suffix}`;
    const hash = createHash('sha256');
    for await (const chunk of reported(this.io, 'Hashed:', chunksOf(archive), archive.length)) hash.update(chunk);
    const object = {
      Bucket: this.bucket,
      Key: this.keyOf(name),
      ContentLength: archive.length,
      // A bucket with object lock requires a checksum.
      ChecksumAlgorithm: 'SHA256' as const,
      ChecksumSHA256: hash.digest('base64'),
      // Never replaces a snapshot.
      IfNoneMatch: '*',
      Tagging: `kept=${now.getUTCDay() === 0 ? 'weekly' : 'daily'}`,
      Metadata: { 'cluster-id': cluster.id, 'cluster-name': cluster.name },
    };
    await this.request(() => this.upload(object, archive));
    return { name, takenAt: now, bytes: archive.length };
  }

  /** The SDK cannot repeat a stream, so this does. The condition of the request makes that safe. */
  private async upload(object: PutObjectCommandInput, archive: Content): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      const Body = Readable.from(reported(this.io, 'Uploaded to S3:', chunksOf(archive), archive.length), {
        objectMode: false,
      });
      try {
        await this.s3.send(new PutObjectCommand({ ...object, Body }), { requestTimeout: 3_600_000 });
        return;
      } catch (error) {
        const status = (error as S3ServiceException).$metadata?.httpStatusCode ?? 0;
        const isBroken = status >= 500 || (error as Error).name === 'TimeoutError';
        const pause = isBroken
          ? pauseAfter(attempt, { kind: status === 503 ? 'throttled' : 'interrupted' })
          : undefined;
        if (pause === undefined) throw error;
        await sleep(pause);
      }
    }
  }

  private keyOf(name: string): string {
    return `${this.environment}/${name}/vault-raft.snap`;
  }

  private async request<T>(send: () => Promise<T>): Promise<T> {
    return send().catch((error) => {
      if (error instanceof UserError) throw error;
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
