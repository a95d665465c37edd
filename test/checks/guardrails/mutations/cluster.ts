import { clusterAccessEntries } from '../../../../checks/guardrails/rules/cluster-access-entries';
import { controlPlaneLogs } from '../../../../checks/guardrails/rules/control-plane-logs';
import { iamActions } from '../../../../checks/guardrails/rules/iam-actions';
import { instanceMetadata } from '../../../../checks/guardrails/rules/instance-metadata';
import { machineNames } from '../../../../checks/guardrails/rules/machine-names';
import { nodeVolumeEncryption } from '../../../../checks/guardrails/rules/node-volume-encryption';
import { nodeVolumeKey } from '../../../../checks/guardrails/rules/node-volume-key';
import { privateEndpoint } from '../../../../checks/guardrails/rules/private-endpoint';
import { secretsEnvelopeEncryption } from '../../../../checks/guardrails/rules/secrets-envelope-encryption';
import { policy } from '../findings';
import { every, inText, one } from './edit';
import type { Mutation } from './mutation';

export const clusterMutations: readonly Mutation[] = [
  {
    stack: 'prod-cluster',
    what: 'the cluster keeps no audit logs',
    seenBy: controlPlaneLogs,
    edit: one('resource.aws_eks_cluster', { enabled_cluster_log_types: ['api'] }),
  },
  {
    stack: 'prod-cluster',
    what: 'the endpoint is public for a single address',
    seenBy: privateEndpoint,
    edit: one('resource.aws_eks_cluster', {
      vpc_config: { endpoint_public_access: true, public_access_cidrs: ['203.0.113.7/32'] },
    }),
  },
  {
    stack: 'local-cluster',
    what: 'Secrets are not encrypted',
    seenBy: secretsEnvelopeEncryption,
    edit: one('resource.aws_eks_cluster', { encryption_config: undefined }),
  },
  {
    stack: 'prod-cluster',
    what: 'the creator of the cluster is its administrator',
    seenBy: clusterAccessEntries,
    edit: one('resource.aws_eks_cluster', { access_config: { bootstrap_cluster_creator_admin_permissions: true } }),
  },
  {
    stack: 'prod-cluster',
    what: 'the hop limit of the metadata service is 2',
    seenBy: instanceMetadata,
    edit: one('resource.aws_launch_template', { metadata_options: { http_put_response_hop_limit: 2 } }),
  },
  {
    stack: 'prod-cluster',
    what: 'a launch template has no name that CI recognizes',
    seenBy: machineNames,
    edit: one('resource.aws_launch_template', { tags: undefined }),
  },
  {
    stack: 'prod-cluster',
    what: 'a node group has no launch template',
    seenBy: instanceMetadata,
    edit: one('resource.aws_eks_node_group', { launch_template: undefined }),
  },
  {
    stack: 'prod-cluster',
    what: 'a volume is not encrypted',
    seenBy: nodeVolumeEncryption,
    edit: one('resource.aws_launch_template', { block_device_mappings: every({ ebs: { encrypted: 'false' } }) }),
  },
  {
    stack: 'prod-cluster',
    what: 'Auto Scaling cannot create grants for the key',
    seenBy: nodeVolumeKey,
    edit: one('resource.aws_kms_key', { policy: inText('kms:CreateGrant', 'kms:ListGrants') }, '/volume-key/'),
  },
  {
    stack: 'prod-cluster',
    what: 'a role allows all EC2 actions',
    seenBy: iamActions,
    edit: one('resource.aws_iam_role_policy', {
      policy: () => policy({ Effect: 'Allow', Action: 'ec2:*', Resource: '*' }),
    }),
  },
];
