import { runSimulation } from '@cloud-copilot/iam-simulate';
import { policyJson } from '../../../constructs/aws/policy';
import { synthesizeAll } from '../../all-stacks';
import { type Asking, AwsAccount } from './aws-account';
import type { Context } from './condition';
import { complete, decide, everything } from './decide';

/** The other tests of IAM policies rely on decide.ts. Here an independent simulator decides the same requests. */

const prod = new AwsAccount(synthesizeAll().stacks, 'prod');
const applyRole = prod.role('strongroom-prod-ci-apply');
const callers: Readonly<Record<string, Asking>> = {
  'the apply role': applyRole,
  'the plan role': prod.role('strongroom-prod-ci-plan'),
  'a role that CI creates': prod.roleMadeByCi,
  'an administrator': prod.roleOfPeople('admin'),
};

/** What decide.ts assumes for a key whose policy it does not get. The simulator needs it written out. */
const defaultKeyPolicy = policyJson({ ...everything, Principal: { AWS: prod.arn('iam', 'root') } });

type Asked = readonly [action: string, resource: string, context?: Context];

/** Whether the request is allowed, by decide.ts and by the simulator. */
async function opinions(who: Asking, ...asked: Asked): Promise<{ ours: boolean; theirs: boolean }> {
  const question = prod.question(who, ...asked);
  const [request, { principal, policies = [], boundary }, ownPolicy] = question;
  const resourcePolicy = ownPolicy ?? (request.action.startsWith('kms:') ? defaultKeyPolicy : undefined);
  const { action, resource, context } = complete(request, principal);
  const named = (policy: string, index: number) => ({ name: `policy-${index}`, policy: JSON.parse(policy) });
  const result = await runSimulation(
    {
      request: {
        ...{ principal, action, resource: { resource, accountId: prod.id } },
        contextVariables: context as Record<string, string | string[]>,
      },
      identityPolicies: policies.map(named),
      ...(boundary && { permissionBoundaryPolicies: [boundary].map(named) }),
      ...(resourcePolicy && { resourcePolicy: JSON.parse(resourcePolicy) }),
      ...{ serviceControlPolicies: [], resourceControlPolicies: [] },
    },
    {},
  );
  if (result.resultType === 'error') throw new Error(`${action} ${resource}: ${JSON.stringify(result.errors)}`);
  return { ours: decide(...question).allowed, theirs: result.overallResult === 'Allowed' };
}

const each = (service: string, actions: string, resource: string, context: Context = {}): Asked[] =>
  actions.split(' ').map((action) => [`${service}:${action}`, resource, context]);
const bucket = (name: string) => prod.arn('s3', `strongroom-prod-${name}-${prod.id}`);
const role = (name: string) => prod.arn('iam', `role/${name}`);
const behindBoundary = { 'iam:PermissionsBoundary': prod.arn('iam', 'policy/strongroom-prod-boundary') };

const requests: readonly Asked[] = [
  ...each('s3', 'GetObject PutObject', `${bucket('state')}/prod/prod-vault/terraform.tfstate`),
  ...each('s3', 'PutObject', `${bucket('state')}/prod/prod-bootstrap/terraform.tfstate`),
  ...each('s3', 'GetObject DeleteObjectVersion', `${bucket('snapshots')}/prod/20261217_010000/vault-raft.snap`),
  ...each('s3', 'PutBucketPolicy DeleteBucket', bucket('audit')),
  ...each('kms', 'Decrypt PutKeyPolicy ScheduleKeyDeletion', prod.key('strongroom-prod-unseal')),
  ...each('kms', 'Decrypt', prod.arn('kms', 'key/1'), { 'kms:ResourceAliases': ['alias/another-team'] }),
  ...each(
    'secretsmanager',
    'GetSecretValue PutSecretValue',
    prod.arn('secretsmanager', 'secret:strongroom-prod/recovery/admin-AbCdEf'),
  ),
  ...each('iam', 'CreateRole', role('strongroom-prod-new')),
  ...each('iam', 'CreateRole', role('strongroom-prod-new'), behindBoundary),
  ...each('iam', 'UpdateAssumeRolePolicy DeleteRole', role('strongroom-prod-ci-apply')),
  ...each('iam', 'PassRole', role('platform/break-glass')),
  ...each('ec2', 'DeleteSubnet', prod.arn('ec2', 'subnet/subnet-1')),
  ...each('ec2', 'DeleteSubnet', prod.arn('ec2', 'subnet/subnet-1', 'ap-southeast-2')),
  ...each('eks', 'DeleteCluster', prod.arn('eks', 'cluster/strongroom-prod')),
  ...each('eks', 'CreateAccessEntry', prod.arn('eks', 'cluster/another-team')),
];

test.each(Object.entries(callers))('a simulator of IAM decides as decide.ts does, for %s', async (_, who) => {
  const decided = await Promise.all(requests.map(async (asked) => ({ asked, ...(await opinions(who, ...asked)) })));
  expect(decided.filter(({ ours, theirs }) => ours !== theirs)).toEqual([]);
  expect(new Set(decided.map(({ theirs }) => theirs))).toEqual(new Set([true, false]));
});

/**
 * The grant for EKS has `*` as its resource type. decide.ts matches it as a pattern. The simulator follows "Incorrect wildcard usage" in
 * AWS's guide to ARNs, and matches nothing. Only AWS can settle which is right.
 */
test.each<Asked>([
  ...each('eks', 'CreateAccessEntry UpdateClusterConfig', prod.arn('eks', 'cluster/strongroom-prod')),
  ...each('eks', 'DeleteNodegroup', prod.arn('eks', 'nodegroup/strongroom-prod/vault/1')),
  ...each('eks', 'DeleteNodegroup', prod.arn('eks', 'nodegroup/another-team/strongroom-prod/1')),
])('known difference: only decide.ts allows the apply role %s on %s', async (...asked) => {
  expect(await opinions(applyRole, ...asked)).toEqual({ ours: true, theirs: false });
});

/** Names that begin with `strongroom-<environment>-` are reserved for CI. A role that people give such a name is not protected. */
test.each<Asked>([
  ...each('iam', 'PassRole', role('strongroom-prod-by-hand'), { 'iam:PassedToService': 'ec2.amazonaws.com' }),
  ...each('iam', 'DeleteRole DetachRolePolicy', role('strongroom-prod-by-hand')),
  ...each('iam', 'PutRolePermissionsBoundary', role('strongroom-prod-by-hand'), behindBoundary),
])('known limit: both allow the apply role %s on %s', async (...asked) => {
  expect(await opinions(applyRole, ...asked)).toEqual({ ours: true, theirs: true });
});
