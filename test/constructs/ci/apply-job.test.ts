import { synthesizeAll } from '../../all-stacks';
import { type Asking, AwsAccount } from './aws-account';
import { expectDenied } from './expect-denied';

/** What someone who has taken over the job that applies cannot do in AWS. docs/threat-model.md links to these tests. */

const { stacks } = synthesizeAll();
const accounts = ['prod', 'dr', 'staging', 'dev'].map((name) => new AwsAccount(stacks, name));
const [prod, dr, , dev] = accounts as [AwsAccount, AwsAccount, AwsAccount, AwsAccount];

const inEach = (those: readonly AwsAccount[], title: string, check: (account: AwsAccount) => void) =>
  test(title, () => those.forEach(check));

const applyRole = (account: AwsAccount): Asking => account.role(`strongroom-${account.environment}-ci-apply`);
/** A role that CI creates can have any policy of its own. */
const anyRole = (account: AwsAccount): Asking => account.roleMadeByCi;
/** What a resource policy grants to a session, no boundary limits. */
const anySession = (account: AwsAccount): Asking => ({ ...account.roleMadeByCi, grantedTo: 'session' });

const bucket = ({ id, environment }: AwsAccount, name: string) =>
  `arn:aws:s3:::strongroom-${environment}-${name}-${id}`;
const stateOf = (account: AwsAccount, stack: string) =>
  `${bucket(account, 'state')}/${account.environment}/${account.environment}-${stack}/terraform.tfstate`;
const share = (account: AwsAccount) =>
  account.arn('secretsmanager', `secret:strongroom-${account.environment}/recovery/admin-AbCdEf`);

inEach(accounts, 'cannot write the state that an administrator applies', (account) => {
  const own = stateOf(account, 'bootstrap');
  for (const action of ['s3:PutObject', 's3:ReplicateObject'])
    for (const who of [anyRole, anySession]) expectDenied(account, who, [action, own], 'AdministratorsWriteThisState');
  expectDenied(account, applyRole, ['s3:PutObject', own], 'AdministratorsWriteThisState');
  expect(account.decide(applyRole(account), 's3:PutObject', stateOf(account, 'vault')).allowed).toBe(true);
  expect(account.decide(account.roleOfPeople('admin'), 's3:PutObject', own).allowed).toBe(true);
});

const bucketSettings = [
  ...['PutBucketPolicy', 'DeleteBucketPolicy', 'PutBucketVersioning', 'PutBucketPublicAccessBlock'],
  ...['PutBucketObjectLockConfiguration', 'PutLifecycleConfiguration', 'PutEncryptionConfiguration'],
  'PutReplicationConfiguration',
].map((setting) => `s3:${setting}`);

inEach(accounts, 'cannot change how states and snapshots are protected', (account) => {
  for (const name of ['state', 'snapshots'])
    for (const setting of bucketSettings) {
      const notInBoundary = setting === 's3:DeleteBucketPolicy' ? ['boundary'] : [];
      expectDenied(account, anyRole, [setting, bucket(account, name)], 'SettingsStay', ...notInBoundary);
      expectDenied(account, anySession, [setting, bucket(account, name)], 'SettingsStay');
    }
});

test('the copies of snapshots in the recovery region are protected as well', () => {
  const copies = `${bucket(prod, 'snapshots')}-ap-southeast-2`;
  for (const setting of bucketSettings) expectDenied(prod, anySession, [setting, copies], 'SettingsStay');
});

inEach(accounts, 'cannot delete snapshots or unlock them', (account) => {
  const snapshot = `${bucket(account, 'snapshots')}/${account.environment}/20261217_010000/vault-raft.snap`;
  expectDenied(account, anySession, ['s3:DeleteObject', snapshot], 'NobodyRemoves');
  expectDenied(account, anySession, ['s3:ReplicateDelete', snapshot], 'NobodyRemoves');
  expectDenied(account, anySession, ['s3:BypassGovernanceRetention', snapshot], 'NobodyRemoves');
  expectDenied(account, anySession, ['s3:DeleteObjectVersion', snapshot], 'NobodyRemoves', 'NeverForCi');
});

inEach(accounts, 'cannot delete audit logs of Vault, or change how they are protected', (account) => {
  const logs = bucket(account, 'audit');
  const log = `${logs}/${account.environment}/20261217/vault-0-010000Z.log.gz`;
  for (const action of ['s3:DeleteObject', 's3:BypassGovernanceRetention'])
    expectDenied(account, anySession, [action, log], 'NobodyRemoves');
  expectDenied(account, anySession, ['s3:DeleteObjectVersion', log], 'NobodyRemoves', 'NeverForCi');
  for (const setting of bucketSettings) expectDenied(account, anySession, [setting, logs], 'SettingsStay');
});

test('cannot delete what holds data', () => {
  for (const [action, resource] of [
    ['eks:DeleteCluster', prod.arn('eks', 'cluster/strongroom-prod')],
    ['ec2:DeleteVpc', prod.arn('ec2', 'vpc/vpc-1')],
    ['s3:DeleteBucket', bucket(prod, 'audit')],
    ['logs:DeleteLogGroup', prod.arn('logs', 'log-group:/aws/eks/strongroom-prod/cluster')],
    ['secretsmanager:DeleteSecret', share(prod)],
    ['secretsmanager:RemoveRegionsFromReplication', share(prod)],
  ] as const)
    expectDenied(prod, anySession, [action, resource], 'NeverForCi');
});

inEach(accounts, 'cannot delete or disable the key that unseals Vault', (account) => {
  const [name, region] = account === dr ? ['prod', 'ap-southeast-2'] : [account.environment, undefined];
  for (const action of ['kms:ScheduleKeyDeletion', 'kms:DisableKey']) {
    const unsealKey = account.key(`strongroom-${name}-unseal`, region);
    expectDenied(account, anySession, [action, unsealKey], 'NeverForCi', 'OnlyBreakGlassMayDestroy');
  }
});

test('cannot give others access to the keys of Vault, states, recovery shares and snapshots', () => {
  // The environment beside it has its region where this one has its copies.
  for (const [alias, region] of [
    ['state'],
    ['unseal'],
    ['unseal', 'ap-southeast-2'],
    ['recovery'],
    ['snapshots-111122223333'],
    ['snapshots-111122223333-ap-southeast-2', 'ap-southeast-2'],
  ] as const)
    for (const account of [prod, dr])
      for (const action of ['kms:PutKeyPolicy', 'kms:CreateGrant', 'kms:UpdateAlias', 'kms:CreateAlias'])
        expectDenied(
          account,
          anySession,
          [action, prod.key(`strongroom-prod-${alias}`, region)],
          'KeysKeepTheirPolicy',
        );
});

test('cannot copy a key to another region than the recovery region, where the creator of a copy decides who can use it', () => {
  const unsealKey = prod.key('strongroom-prod-unseal');
  const replicates = (region: string) =>
    prod.decide(applyRole(prod), 'kms:ReplicateKey', unsealKey, { 'kms:ReplicaRegion': region }).allowed;
  expect([replicates('ap-southeast-2'), replicates('us-east-1')]).toEqual([true, false]);
  expectDenied(prod, anyRole, ['kms:CreateKey', '*', { 'aws:RequestedRegion': 'us-east-1' }], 'boundary');
});

inEach([prod, dev], 'cannot read, replace or open up recovery shares', (account) => {
  for (const [actions, denial] of [
    [['GetSecretValue', 'BatchGetSecretValue'], 'NobodyElseReads'],
    [['PutSecretValue', 'UpdateSecret', 'UpdateSecretVersionStage'], 'NobodyElseWrites'],
    [['DeleteResourcePolicy'], 'NobodyElseSaysWhoMay'],
  ] as const)
    for (const action of actions)
      expectDenied(account, anySession, [`secretsmanager:${action}`, share(account)], 'NeverForCi', denial);
  expectDenied(account, anyRole, ['secretsmanager:PutResourcePolicy', share(account)], 'NobodyElseSaysWhoMay');
});

test('cannot create a role without its own permissions boundary, or remove the boundary of one', () => {
  const role = prod.arn('iam', 'role/strongroom-prod-new');
  const boundary = (arn: string) => ({ 'iam:PermissionsBoundary': arn });
  for (const action of [
    'iam:CreateRole',
    'iam:AttachRolePolicy',
    'iam:PutRolePolicy',
    'iam:PutRolePermissionsBoundary',
  ]) {
    expectDenied(prod, applyRole, [action, role], 'RolesAreBehindThisBoundary');
    const other = boundary('arn:aws:iam::aws:policy/AdministratorAccess');
    expectDenied(prod, anyRole, [action, role, other], 'RolesAreBehindThisBoundary');
    const own = boundary(prod.arn('iam', 'policy/strongroom-prod-boundary'));
    expect(prod.decide(applyRole(prod), action, role, own).allowed).toBe(true);
  }
  expectDenied(prod, anyRole, ['iam:DeleteRolePermissionsBoundary', role], 'NeverForCi', 'boundary');
});

test('cannot change its own roles or its permissions boundary', () => {
  for (const name of ['strongroom-prod-ci-apply', 'strongroom-prod-ci-plan'])
    for (const action of ['iam:UpdateAssumeRolePolicy', 'iam:PutRolePolicy', 'iam:DetachRolePolicy', 'iam:DeleteRole'])
      expectDenied(prod, applyRole, [action, prod.arn('iam', `role/${name}`)], 'BoundaryAndCiStay');
  const policy = prod.arn('iam', 'policy/strongroom-prod-boundary');
  for (const action of ['iam:CreatePolicyVersion', 'iam:SetDefaultPolicyVersion', 'iam:DeletePolicy'])
    expectDenied(prod, anyRole, [action, policy], 'BoundaryAndCiStay', 'boundary');
});

test('cannot take over a role that people created', () => {
  for (const name of [
    'platform/break-glass',
    'platform/cluster-admin',
    'recovery/ceremony',
    'recovery/admin',
    'Admin',
  ]) {
    const role = prod.arn('iam', `role/${name}`);
    for (const action of ['iam:PassRole', 'sts:AssumeRole']) expectDenied(prod, anyRole, [action, role], 'boundary');
    expectDenied(prod, anyRole, ['iam:UpdateAssumeRolePolicy', role], 'boundary', 'RolesAreBehindThisBoundary');
  }
  // Not even if its name begins like those of CI.
  const role = prod.arn('iam', 'role/strongroom-prod-by-hand');
  expectDenied(prod, applyRole, ['iam:UpdateAssumeRolePolicy', role], 'RolesAreBehindThisBoundary');
});

test('cannot get access to another cluster of the account', () => {
  for (const [action, thing] of [
    ['CreateAccessEntry', 'cluster/another-team'],
    ['AssociateAccessPolicy', 'access-entry/another-team/role/111122223333/x/1'],
    ['UpdateNodegroupConfig', 'nodegroup/another-team/nodes/1'],
    ['CreatePodIdentityAssociation', 'cluster/strongroom-production'],
  ] as const)
    expectDenied(prod, anyRole, [`eks:${action}`, prod.arn('eks', thing)], 'boundary');
});

test('cannot use or change a key of others that has an alias', () => {
  const context = { 'kms:ResourceAliases': ['alias/another-team'] };
  for (const action of ['kms:Decrypt', 'kms:TagResource'])
    expectDenied(prod, anyRole, [action, prod.arn('kms', 'key/1'), context], 'KeysOfOthersStay');
  for (const action of ['kms:PutKeyPolicy', 'kms:CreateGrant', 'kms:CreateAlias'])
    expectDenied(prod, anyRole, [action, prod.arn('kms', 'key/1'), context], 'KeysOfOthersStay', 'KeysKeepTheirPolicy');
});

test('cannot change instances and launch templates of others', () => {
  const context = { 'aws:ResourceTag/Name': 'another-team' };
  for (const [action, thing] of [
    ['CreateLaunchTemplateVersion', 'launch-template/lt-1'],
    ['ModifyLaunchTemplate', 'launch-template/lt-1'],
    ['CreateTags', 'launch-template/lt-1'],
    ['ModifyInstanceAttribute', 'instance/i-1'],
    ['TerminateInstances', 'instance/i-1'],
  ] as const)
    for (const tags of [context, {}])
      expectDenied(prod, anyRole, [`ec2:${action}`, prod.arn('ec2', thing), tags], 'MachinesOfOthersStay');
});

test('cannot delete or shorten logs of others', () => {
  const group = prod.arn('logs', 'log-group:/aws/eks/another-team/cluster');
  expectDenied(prod, anyRole, ['logs:PutRetentionPolicy', group], 'boundary');
});

test('cannot change anything of another environment in the same account', () => {
  for (const [action, service, thing] of [
    ['s3:PutObject', 's3', 'strongroom-ENV-state-111122223333/ENV/ENV-vault/terraform.tfstate'],
    ['ec2:DeleteSubnet', 'ec2', 'subnet/x'],
    ['eks:DeleteNodegroup', 'eks', 'nodegroup/strongroom-ENV/y/z'],
    ['logs:PutRetentionPolicy', 'logs', 'log-group:/aws/eks/strongroom-ENV/cluster'],
    ['kms:PutKeyPolicy', 'kms', 'key/x'],
    ['kms:CreateGrant', 'kms', 'key/x'],
    ['iam:DeleteOpenIDConnectProvider', 'iam', 'oidc-provider/oidc.eks.REGION.amazonaws.com/id/X'],
  ] as const) {
    const of = (environment: string, region: string) =>
      prod.arn(service, thing.replaceAll('ENV', environment).replace('REGION', region), region);
    const [ofProd, ofDr] = [of('prod', 'ap-southeast-1'), of('dr', 'ap-southeast-2')];
    for (const [account, own, other] of [
      [prod, ofProd, ofDr],
      [dr, ofDr, ofProd],
    ] as const) {
      expect(account.decide(applyRole(account), action, own).allowed).toBe(true);
      expectDenied(account, anyRole, [action, other], 'boundary');
    }
  }
});

inEach(accounts, 'cannot scale the groups of others, or terminate their instances', (account) => {
  const group = account.arn('autoscaling', 'autoScalingGroup:1:autoScalingGroupName/nodes');
  const tag = 'aws:ResourceTag/eks:cluster-name';
  for (const action of ['autoscaling:SetDesiredCapacity', 'autoscaling:TerminateInstanceInAutoScalingGroup']) {
    expectDenied(account, anyRole, [action, group, { [tag]: 'other' }], tag);
    expect(
      account.decide(anyRole(account), action, group, { [tag]: `strongroom-${account.environment}` }).allowed,
    ).toBe(true);
  }
});
