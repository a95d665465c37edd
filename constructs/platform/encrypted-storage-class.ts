import { StorageClassV1 } from '@cdktf/provider-kubernetes/lib/storage-class-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { kmsKeyArn, kubernetesName } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface EncryptedStorageClassProps {
  /** Name of the storage class. It cannot be `gp2`, which every EKS cluster has. */
  readonly name: string;
  /** KMS key that the EBS CSI driver has permission to use. @default - the account's default key for EBS */
  readonly kmsKeyArn?: string;
}

const schema = z.strictObject({
  name: kubernetesName.refine((name) => name !== 'gp2', {
    error: "'gp2' already exists in every EKS cluster. Choose another name.",
  }),
  kmsKeyArn: kmsKeyArn.exactOptional(),
} satisfies PropSchemas<EncryptedStorageClassProps>);

/**
 * A storage class for encrypted EBS volumes. A volume is created in the zone of its pod, can grow, and is kept when its claim is
 * deleted.
 *
 * @example
 * new EncryptedStorageClass(scope, 'storage', { name: 'encrypted', kmsKeyArn: keyArn });
 */
export class EncryptedStorageClass extends Construct {
  constructor(scope: Construct, id: string, props: EncryptedStorageClassProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    new StorageClassV1(this, 'Resource', {
      metadata: { name: props.name },
      storageProvisioner: 'ebs.csi.aws.com',
      parameters: { type: 'gp3', encrypted: 'true', ...(props.kmsKeyArn && { kmsKeyId: props.kmsKeyArn }) },
      reclaimPolicy: 'Retain',
      volumeBindingMode: 'WaitForFirstConsumer',
      allowVolumeExpansion: true,
    });
  }
}
