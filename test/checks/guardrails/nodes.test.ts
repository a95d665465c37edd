import { instanceMetadata } from '../../../checks/guardrails/rules/instance-metadata';
import { machineNames } from '../../../checks/guardrails/rules/machine-names';
import { nodeVolumeEncryption } from '../../../checks/guardrails/rules/node-volume-encryption';
import { nodeVolumeKey } from '../../../checks/guardrails/rules/node-volume-key';
import type { Block } from '../../../synth/terraform-json';
import { findings, policy, resource } from './findings';

const template = (config: Block) => resource('aws_launch_template', config);
const found = ['aws_launch_template.it'];

test('a launch template requires IMDSv2 with a hop limit of 1', () => {
  const metadata = (options: Block) => findings(instanceMetadata, template({ metadata_options: options }));
  expect(metadata({ http_tokens: 'required', http_put_response_hop_limit: 1 })).toEqual([]);
  expect(metadata({ http_tokens: 'optional', http_put_response_hop_limit: 1 })).toEqual(found);
  expect(metadata({ http_tokens: 'required', http_put_response_hop_limit: 2 })).toEqual(found);
  expect(metadata({ http_tokens: 'required' })).toEqual(found);
  expect(findings(instanceMetadata, template({}))).toEqual(found);
});

test('a node group has a launch template, because the default one has a hop limit of 2', () => {
  const group = (config: Block) => findings(instanceMetadata, resource('aws_eks_node_group', config));
  expect(group({ launch_template: { id: '${aws_launch_template.it.id}' } })).toEqual([]);
  expect(group({})).toEqual(['aws_eks_node_group.it']);
});

test('a launch template and its instances have the name of their environment', () => {
  const named = (own: string, instance: string) =>
    findings(
      machineNames,
      template({
        tags: { Name: own },
        tag_specifications: [{ resource_type: 'instance', tags: { Name: instance } }],
      }),
    );
  expect(named('strongroom-prod-a', 'strongroom-prod-a')).toEqual([]);
  expect(named('strongroom-dev-a', 'strongroom-prod-a')).toEqual(found);
  expect(named('strongroom-prod-a', 'a')).toEqual(found);
  expect(findings(machineNames, template({}))).toEqual(found);
});

test('every node volume is encrypted with a named key', () => {
  const volumes = (...devices: Block[]) =>
    findings(nodeVolumeEncryption, template({ block_device_mappings: devices.map((ebs) => ({ ebs })) }));
  const encrypted = { encrypted: 'true', kms_key_id: '${aws_kms_key.it.arn}' };
  expect(volumes(encrypted)).toEqual([]);
  expect(volumes(encrypted, { encrypted: 'false', kms_key_id: '${aws_kms_key.it.arn}' })).toEqual(found);
  expect(volumes({ encrypted: 'true' })).toEqual(found);
  expect(volumes()).toEqual(found);
});

describe('the key of node volumes', () => {
  const autoScaling = {
    Effect: 'Allow',
    Principal: {
      AWS: [
        'arn:aws:iam::111122223333:root',
        'arn:aws:iam::111122223333:role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling',
      ],
    },
    Resource: '*',
  };
  const use = { ...autoScaling, Action: ['kms:Decrypt', 'kms:GenerateDataKey*'] };
  const grant = { ...autoScaling, Action: 'kms:CreateGrant' };
  const withKey = (keyPolicy: string, kms_key_id = '${aws_kms_key.volumes.arn}') =>
    findings(nodeVolumeKey, {
      resource: {
        // The second volume has no key. Another rule reports that.
        aws_launch_template: { it: { block_device_mappings: [{ ebs: { kms_key_id } }, { ebs: {} }] } },
        aws_kms_key: { volumes: { policy: keyPolicy } },
      },
    });

  test('allows Auto Scaling to encrypt and to create grants', () => {
    expect(withKey(policy(use, grant))).toEqual([]);
    expect(withKey(policy(use))).toEqual(found);
    expect(withKey(policy(grant))).toEqual(found);
    expect(withKey(policy(use, { ...grant, Effect: 'Deny' }))).toEqual(found);
  });

  test('is in the same stack, with a policy that can be checked', () => {
    expect(withKey(policy(use, grant), '${data.aws_kms_key.volumes.arn}')).toEqual(found);
    expect(withKey('${data.aws_iam_policy_document.volumes.json}')).toEqual(found);
  });
});
