import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { GetObjectCommand, PutObjectCommand, type PutObjectCommandInput } from '@aws-sdk/client-s3';
import type { Environment } from '../../config/environment';
import { UserError } from '../../constructs/user-error';
import { stateBucket, stateKey, stateKeyArn } from '../../stacks/names';
import { awsRefusal } from '../clients/aws';
import { bucketClient } from '../clients/bucket';
import type { Target } from '../context';

/** The parts of a Terraform state that this command reads. */
export interface State {
  readonly serial: number;
  /** ID of the state. It stays the same for all its versions. */
  readonly lineage: string;
  readonly outputs?: Readonly<Record<string, { readonly value: unknown }>>;
  readonly resources: readonly {
    readonly mode: string;
    readonly type: string;
    readonly name: string;
    readonly module?: string;
    /** Such as `provider["registry.terraform.io/hashicorp/aws"].alias`. */
    readonly provider?: string;
    /** Empty if Terraform was interrupted, and does not know whether the resource exists. */
    readonly instances: readonly {
      readonly status?: string;
      readonly index_key?: string | number;
      readonly attributes?: Readonly<Record<string, unknown>>;
    }[];
  }[];
}

/** Reads the state of a stack from the environment's bucket. */
export async function storedState(
  target: Target,
  stack: string,
): Promise<{ readonly state?: State; readonly bucketExists: boolean }> {
  const { Bucket, ...object } = placeOf(target.environment, stack);
  try {
    const { Body } = await bucketClient(target).send(new GetObjectCommand({ Bucket, ...object }));
    return { state: JSON.parse((await Body?.transformToString()) ?? ''), bucketExists: true };
  } catch (error) {
    const { name } = error as Error;
    if (name === 'NoSuchBucket' || name === 'NoSuchKey') return { bucketExists: name === 'NoSuchKey' };
    throw awsRefusal(`Cannot read the bucket ${Bucket}`, error as Error);
  }
}

/** Writes the state of a stack to the environment's bucket. @throws UserError with `IfNoneMatch`, if there is a state. */
export async function writeState(
  target: Target,
  stack: string,
  content: Pick<PutObjectCommandInput, 'Body' | 'IfNoneMatch'>,
): Promise<void> {
  const { environment } = target;
  const put = new PutObjectCommand({
    ...placeOf(environment, stack),
    ...content,
    ContentType: 'application/json',
    ...stateEncryption(environment),
  });
  await bucketClient(target)
    .send(put)
    .catch((error: Error) => {
      const url = urlOf(environment, stack);
      if (error.name !== 'PreconditionFailed') throw awsRefusal(`Cannot write ${url}`, error);
      throw new UserError(`Another run has written ${url} in the meantime. Run this command again.`);
    });
}

/** Encrypts an object with the key for states, or with another one. */
export function stateEncryption(environment: Environment, keyArn = stateKeyArn(environment)) {
  return { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: keyArn } as const;
}

/** Place of a stack's state in the bucket. */
export function urlOf(environment: Environment, stack: string): string {
  const { Bucket, Key } = placeOf(environment, stack);
  return `s3://${Bucket}/${Key}`;
}

function placeOf(environment: Environment, stack: string) {
  return {
    Bucket: stateBucket(environment),
    Key: stateKey(environment, stack),
  };
}

/** State of the bootstrap stack. It is in a file until its bucket exists. */
export class StateStore {
  /** Place of the state in the bucket. */
  readonly url: string;
  /** The state in the bucket, after {@link load}. */
  stored?: State;
  /** Known after {@link load}. */
  bucketExists = false;

  constructor(
    private readonly target: Target,
    private readonly stack: string,
    readonly file: string,
  ) {
    this.url = urlOf(target.environment, stack);
  }

  /** Reads the state from the bucket, if there is one. */
  async load(): Promise<void> {
    const { state, bucketExists } = await storedState(this.target, this.stack);
    if (state) this.stored = state;
    this.bucketExists = bucketExists;
  }

  /** Reads the state from the file. Returns undefined if it has no resources, or Terraform was killed while it wrote the file. */
  readFile(): State | undefined {
    if (!existsSync(this.file)) return undefined;
    try {
      const state: State = JSON.parse(readFileSync(this.file, 'utf8'));
      return state.resources.length > 0 ? state : undefined;
    } catch {
      renameSync(this.file, `${this.file}.incomplete`);
      return undefined;
    }
  }

  /** Moves the state from the file to the bucket. @throws UserError if the bucket already has a state. */
  async moveToBucket(): Promise<void> {
    await writeState(this.target, this.stack, { Body: readFileSync(this.file), IfNoneMatch: '*' });
    await this.load();
    this.deleteFile();
  }

  /** Moves the state to the file, because its bucket will be deleted. Keeps a file that an interrupted run has written later. */
  moveToFile(): void {
    const { stored } = this;
    if (!stored) return;
    const file = this.readFile();
    if (file?.lineage !== stored.lineage || file.serial < stored.serial) {
      mkdirSync(dirname(this.file), { recursive: true });
      writeFileSync(this.file, JSON.stringify(stored), { mode: 0o600 });
    }
    delete this.stored;
  }

  /** Deletes the file, because its state is in the bucket. @throws UserError if the bucket has another state, or an older version. */
  deleteFile(): void {
    const state = this.readFile();
    if (state && (this.stored?.lineage !== state.lineage || this.stored.serial < state.serial)) {
      throw new UserError(
        `${this.file} does not match the state in ${this.url}. Compare them, and move the file away if it is the wrong one.`,
      );
    }
    for (const suffix of ['', '.backup', '.incomplete']) rmSync(this.file + suffix, { force: true });
  }
}
