import { blocks, texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const secretsEnvelopeEncryption: Guardrail = {
  id: 'SR-EKS-03',
  title: 'Kubernetes Secrets are encrypted with a customer managed KMS key',
  why: 'Otherwise, everyone who can read etcd or a copy of it can read every Secret.',
  sameAs: ['CKV_AWS_58', 'AWS-0039'],
  check: (stack) =>
    stack
      .resources('aws_eks_cluster')
      .filter(({ config }) => {
        const [encryption] = blocks(config['encryption_config']);
        const [provider] = blocks(encryption?.['provider']);
        return !provider?.['key_arn'] || texts(encryption?.['resources']).join() !== 'secrets';
      })
      .map((at) => ({ at, fix: "Set resources to ['secrets'] in encryptionConfig, and name a KMS key." })),
};
