import { dataSurvives } from '../../../checks/guardrails/rules/data-survives';
import { iamActions } from '../../../checks/guardrails/rules/iam-actions';
import { kmsAlias } from '../../../checks/guardrails/rules/kms-alias';
import { kmsPolicy } from '../../../checks/guardrails/rules/kms-policy';
import { kmsRotation } from '../../../checks/guardrails/rules/kms-rotation';
import { secretPolicies } from '../../../checks/guardrails/rules/secret-policies';
import { unsealKeyDeletion } from '../../../checks/guardrails/rules/unseal-key-deletion';
import { unsealKeySurvives } from '../../../checks/guardrails/rules/unseal-key-survives';
import type { Block } from '../../../synth/terraform-json';
import { findings, policy, resource } from './findings';

const root = { Effect: 'Allow', Principal: { AWS: 'arn:aws:iam::111122223333:root' }, Action: 'kms:*', Resource: '*' };
const anyone = { Effect: 'Allow', Action: 'kms:Decrypt', Resource: '*' };

describe.each(['aws_kms_key', 'aws_kms_replica_key'])('%s', (type) => {
  test('cannot be replaced', () => {
    const key = (config: Block) => findings(unsealKeySurvives, resource(type, config));
    expect(key({ lifecycle: { prevent_destroy: true } })).toEqual([]);
    expect(key({ lifecycle: [{ prevent_destroy: true }] })).toEqual([]);
    expect(key({ lifecycle: { create_before_destroy: true } })).toEqual([`${type}.it`]);
    expect(key({})).toEqual([`${type}.it`]);
  });

  test('has a policy that names its principals', () => {
    const key = (keyPolicy: unknown) => findings(kmsPolicy, resource(type, { policy: keyPolicy }));
    const logs = { ...anyone, Principal: { Service: 'logs.ap-southeast-1.amazonaws.com' } };
    const denied = { ...anyone, Effect: 'Deny', Principal: '*' };
    expect(key(policy(root, logs, denied))).toEqual([]);
    expect(key(undefined)).toHaveLength(1);
    expect(key('${data.aws_iam_policy_document.it.json}')).toHaveLength(1);
    expect(key(policy(root, { ...anyone, Principal: '*' }))).toHaveLength(1);
    expect(key(policy(root, { ...anyone, Principal: { AWS: ['*'] } }))).toHaveLength(1);
    expect(key(policy(root, { ...anyone, NotPrincipal: { AWS: 'arn:aws:iam::111122223333:root' } }))).toHaveLength(1);
    const app = 'arn:aws:iam::111122223333:role/app';
    for (const Action of ['KMS:*', 'kms:**', 'kms:?*']) {
      expect(key(policy({ ...root, Action, Principal: { AWS: app } }))).toHaveLength(1);
    }
    expect(key(policy({ ...root, Principal: { AWS: '111122223333' } }))).toEqual([]);
    expect(key(policy({ ...root, Principal: { AWS: app } }))).toHaveLength(1);
    expect(key(policy({ ...root, Principal: { AWS: [root.Principal.AWS, app] } }))).toHaveLength(1);
    expect(key(policy(root, { ...anyone, Principal: { AWS: app }, Action: ['kms:Decrypt', 'kms:*'] }))).toHaveLength(1);
  });

  test('denies its deletion and waits 30 days, if it is an unseal key', () => {
    const deny = {
      Effect: 'Deny',
      Principal: { AWS: '*' },
      Action: ['kms:ScheduleKeyDeletion', 'kms:DisableKey'],
      Resource: '*',
    };
    const key = (keyPolicy: string, days = 30, part = 'seal') =>
      findings(unsealKeyDeletion, resource(type, { policy: keyPolicy, deletion_window_in_days: days }), part);
    expect(key(policy(root, deny))).toEqual([]);
    expect(key(policy(root, { ...deny, Action: ['kms:Schedule*', 'kms:disablekey'] }))).toEqual([]);
    expect(key(policy(root, { ...deny, Resource: undefined, NotResource: '*' }))).toHaveLength(1);
    expect(key(policy(root), 7, 'cluster')).toEqual([]);
    expect(key(policy(root, deny), 7)).toHaveLength(1);
    expect(key(policy(root))).toHaveLength(1);
    expect(key(policy(root, { ...deny, Action: 'kms:DisableKey' }))).toHaveLength(1);
    expect(key(policy(root, { ...deny, Effect: 'Allow' }))).toHaveLength(1);
    expect(key(policy(root, { ...deny, Principal: { AWS: 'arn:aws:iam::111122223333:role/app' } }))).toHaveLength(1);
  });
});

test('AWS rotates symmetric keys', () => {
  const key = (config: Block) => findings(kmsRotation, resource('aws_kms_key', config));
  expect(key({ enable_key_rotation: true })).toEqual([]);
  expect(key({ customer_master_key_spec: 'RSA_4096' })).toEqual([]);
  expect(key({})).toHaveLength(1);
  expect(key({ enable_key_rotation: false, customer_master_key_spec: 'SYMMETRIC_DEFAULT' })).toHaveLength(1);
});

test('a key has an alias of its environment', () => {
  const alias = (config: Block) =>
    findings(kmsAlias, {
      resource: {
        aws_kms_key: { it: {} },
        aws_kms_alias: {
          it: { name: 'alias/strongroom-prod-x', target_key_id: '${aws_kms_key.it.key_id}', ...config },
        },
      },
    });
  expect(alias({})).toEqual([]);
  expect(alias({ name: 'alias/strongroom-dev-x' })).toEqual(['aws_kms_key.it']);
  expect(alias({ target_key_id: '${aws_kms_key.other.key_id}' })).toEqual(['aws_kms_key.it']);
});

test('a secret denies changes of its policy', () => {
  const secret = (statement: Block, secret_arn = '${aws_secretsmanager_secret.it.arn}') => {
    const deny = { Effect: 'Deny', Principal: '*', Action: ['secretsmanager:PutResourcePolicy'], Resource: '*' };
    return findings(secretPolicies, {
      resource: {
        aws_secretsmanager_secret: { it: {} },
        aws_secretsmanager_secret_policy: { it: { secret_arn, policy: policy({ ...deny, ...statement }) } },
      },
    });
  };
  expect(secret({})).toEqual([]);
  expect(secret({ Effect: 'Allow' })).toHaveLength(1);
  expect(secret({ Action: 'secretsmanager:GetSecretValue' })).toHaveLength(1);
  expect(secret({}, '${aws_secretsmanager_secret.other.arn}')).toHaveLength(1);
});

test('a resource that holds data cannot be replaced', () => {
  expect(findings(dataSurvives, resource('vault_mount', { lifecycle: { prevent_destroy: true } }))).toEqual([]);
  expect(findings(dataSurvives, resource('vault_policy', {}))).toEqual([]);
  expect(findings(dataSurvives, resource('vault_mount', {}))).toEqual(['vault_mount.it']);
  expect(findings(dataSurvives, resource('vault_azure_secret_backend', {}))).toHaveLength(1);
  expect(findings(dataSurvives, resource('vault_transit_secret_backend_key', {}))).toHaveLength(1);
});

describe('a policy of a role', () => {
  const rolePolicy = (...statements: Block[]) =>
    findings(iamActions, resource('aws_iam_role_policy', { policy: policy(...statements) }));

  test('names its actions, and can use wildcards for read actions', () => {
    expect(rolePolicy({ Effect: 'Allow', Action: ['ec2:Describe*', 'kms:Decrypt'], Resource: '*' })).toEqual([]);
    expect(rolePolicy({ Effect: 'Deny', NotAction: 'sts:*', Resource: '*' })).toEqual([]);
    expect(rolePolicy({ Effect: 'Deny', Action: '*', Resource: '*' })).toEqual([]);
  });

  test.each(['*', 's3:*', 's3:?*', ['kms:Decrypt', 'ec2:*']])('does not allow %j', (Action) => {
    expect(rolePolicy({ Effect: 'Allow', Action, Resource: '*' })).toEqual(['aws_iam_role_policy.it']);
  });

  test('does not use NotAction to allow everything else', () => {
    expect(rolePolicy({ Effect: 'Allow', NotAction: 'iam:CreateUser', Resource: '*' })).toHaveLength(1);
  });

  test('is a JSON string, also inside a role', () => {
    const unknown = '${data.aws_iam_policy_document.it.json}';
    expect(findings(iamActions, resource('aws_iam_policy', { policy: unknown }))).toHaveLength(1);
    const inline = policy({ Effect: 'Allow', Action: '*', Resource: '*' });
    expect(findings(iamActions, resource('aws_iam_role', { inline_policy: [{ policy: inline }] }))).toHaveLength(1);
  });

  test('is not AdministratorAccess', () => {
    const administrator = 'arn:aws:iam::aws:policy/AdministratorAccess';
    const attachment = (policy_arn: string) =>
      findings(iamActions, resource('aws_iam_role_policy_attachment', { policy_arn }));
    expect(attachment('arn:aws:iam::aws:policy/AmazonEKSClusterPolicy')).toEqual([]);
    expect(attachment(administrator)).toHaveLength(1);
    expect(findings(iamActions, resource('aws_iam_role', { managed_policy_arns: [administrator] }))).toHaveLength(1);
  });
});
