import { KmsAlias } from '@cdktf/provider-aws/lib/kms-alias';
import { KmsKey } from '@cdktf/provider-aws/lib/kms-key';
import { KmsReplicaKey } from '@cdktf/provider-aws/lib/kms-replica-key';
import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { Construct } from 'constructs';
import { z } from 'zod';
import { keyPolicy, onlyBreakGlassDestroys } from '../aws/customer-key';
import { accountId, kmsAlias, roleArn } from '../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';

export interface UnsealKeyProps {
  /** Account that owns the key. */
  readonly accountId: string;
  /** Alias of the key, without `alias/`. The replica has the same alias. */
  readonly alias: string;
  /** The only role that can disable or delete the key. @default - no role can */
  readonly breakGlassRoleArn?: string;
  /** Provider of the region for a replica. @default - a single-region key, which can never have a replica */
  readonly replicaProvider?: AwsProvider;
}

const schema = z.strictObject({
  accountId,
  alias: kmsAlias,
  breakGlassRoleArn: roleArn.exactOptional(),
  replicaProvider: instanceOf(AwsProvider, 'an AwsProvider').exactOptional(),
} satisfies PropSchemas<UnsealKeyProps>);

/**
 * The KMS key that unseals Vault.
 *
 * Without this key, all data of Vault is lost, because recovery shares cannot unseal Vault. Terraform refuses to replace the key. It would still
 * delete a key that is removed from the program, or gets another logical ID, with a waiting period of 30 days. `strongroom check` prevents this.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/seal#recovery-key
 * @example
 * new UnsealKey(scope, 'seal', { accountId, alias: 'vault' });
 */
export class UnsealKey extends Construct {
  /** ARN of the key. */
  readonly arn: string;

  constructor(scope: Construct, id: string, props: UnsealKeyProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const name = `alias/${props.alias}`;
    const protectedKey = {
      description: 'Unseals Vault',
      deletionWindowInDays: 30,
      policy: keyPolicy(props.accountId, [onlyBreakGlassDestroys(props.breakGlassRoleArn)]),
      lifecycle: { preventDestroy: true },
    };
    const key = new KmsKey(this, 'Resource', {
      ...protectedKey,
      enableKeyRotation: true,
      ...(props.replicaProvider && { multiRegion: true }),
    });
    new KmsAlias(this, 'Alias', { name, targetKeyId: key.keyId });
    this.arn = key.arn;

    if (!props.replicaProvider) return;
    const provider = props.replicaProvider;
    // KMS rotates a replica together with its primary.
    const replica = new KmsReplicaKey(this, 'Replica', { ...protectedKey, provider, primaryKeyArn: key.arn });
    new KmsAlias(this, 'ReplicaAlias', { provider, name, targetKeyId: replica.keyId });
  }
}
