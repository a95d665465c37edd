import { join } from 'node:path';
import { CreateAliasCommand, CreateKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { CreateBucketCommand, PutBucketVersioningCommand, S3Client } from '@aws-sdk/client-s3';
import type { Environment } from '../../config/environment';
import { findMoto } from '../../region/tools';
import { stateBucket, stateKeyAlias } from '../../stacks/names';
import { awsAccess } from '../context';
import { type Say, Skip } from '../e2e/results';
import { Moto, useAws } from '../servers/moto';
import type { World } from './world';

/** The account of another environment. Clients of AWS in this process use it until the drill ends. */
export class DrilledAccount {
  private constructor(
    private readonly environment: Environment,
    private readonly moto: Moto,
  ) {}

  /** @throws Skip if this machine has no moto. */
  static async of(world: World, environment: Environment, say: Say): Promise<DrilledAccount> {
    const tool = await findMoto(say);
    if ('sentence' in tool) throw new Skip(tool.sentence);
    const moto = await Moto.start(tool, environment.account, join(world.logFolder, `moto-${environment.name}.log`));
    useAws(moto.url);
    return new DrilledAccount(environment, moto);
  }

  /** Deletes everything, and creates the bucket for Terraform states. */
  async empty(): Promise<void> {
    await fetch(`${this.moto.url}/moto-api/reset`, { method: 'POST' });
    const { environment } = this;
    const [Bucket, LocationConstraint] = [stateBucket(environment), environment.region as 'ap-southeast-1'];
    const s3 = new S3Client(awsAccess(environment));
    await s3.send(new CreateBucketCommand({ Bucket, CreateBucketConfiguration: { LocationConstraint } }));
    await s3.send(new PutBucketVersioningCommand({ Bucket, VersioningConfiguration: { Status: 'Enabled' } }));
    const kms = new KMSClient(awsAccess(environment));
    const { KeyMetadata } = await kms.send(new CreateKeyCommand({ Description: 'Encrypts states' }));
    const AliasName = `alias/${stateKeyAlias(environment)}`;
    await kms.send(new CreateAliasCommand({ AliasName, TargetKeyId: KeyMetadata!.KeyId }));
  }

  stop(): Promise<void> {
    return this.moto.stop();
  }
}
