import { recordOf } from '../../checks/changes/record';
import { refusalsSince } from '../../checks/changes/refusals';
import { checkStacks } from '../../checks/guardrails/check';
import type { EnvironmentInput } from '../../config/environment';
import { unsealKeyId } from '../../stacks/names';
import { synthesize } from '../../synth/synthesize';
import { whatIsKept } from '../../toolkit/deploy/destroy/kept';
import { hasOtherInputs } from '../../toolkit/review/plan/stack-digest';
import { adopted, existing, synthesizeAdopted } from '../existing-parts';
import { smallProject, trial } from '../small-project';

const { project, stacks, warnings } = synthesizeAdopted();
const [environment] = project.environments;
const stack = (part: string, among = stacks) => among.find((one) => one.part === part)!;
const textOf = (part: string) => JSON.stringify(stack(part).json);
const types = (among = stacks) => among.flatMap((one) => one.allResources().map(({ type }) => type));

test('existing parts have no stack and no resource, and nothing is found or warned of', () => {
  expect(stacks.filter(({ part }) => part === 'network' || part === 'seal')).toEqual([]);
  expect(types().filter((type) => /^aws_(vpc$|subnet|route|nat_|vpc_endpoint|kms_replica)/.test(type))).toEqual([]);
  const buckets = stack('bootstrap').resources('aws_s3_bucket');
  expect(buckets.map(({ config }) => config['bucket'])).toEqual(['strongroom-adopted-plans-444455556666']);
  expect(checkStacks(stacks, project).findings.map(({ guardrail, path }) => `${guardrail.id} ${path}`)).toEqual([]);
  expect(warnings).toEqual([]);
});

test('every stack comes after bootstrap', () => {
  const first = stacks.filter(({ dependencies }) => dependencies.length === 0);
  expect(first.map(({ part }) => part)).toEqual(['bootstrap']);
});

test('states are in the folder of the environment, with the key of the bucket', () => {
  for (const one of stacks) {
    expect(one.backend?.config).toMatchObject({
      bucket: 'acme-states',
      key: `teams/vault/adopted/${one.name}/terraform.tfstate`,
      kms_key_id: existing.stateBucket.keyArn,
    });
  }
  expect(hasOtherInputs(stack('vault-server'))).toBe(false);
});

test('the cluster, the load balancer, network policies and the seal use the given values', () => {
  const cluster = stack('cluster');
  expect(cluster.resources('aws_eks_cluster')[0]!.config['vpc_config']).toMatchObject({
    subnet_ids: ['subnet-0000001a', 'subnet-0000001b'],
  });
  const ofNodes = cluster.resources('aws_eks_node_group').flatMap(({ config }) => config['subnet_ids']);
  expect(new Set(ofNodes)).toEqual(new Set(['subnet-0000000a', 'subnet-0000000b']));
  for (const text of [existing.sealKey, 'subnet-0000001a,subnet-0000001b', '10.81.0.0/20', '10.80.53.0/24']) {
    expect(textOf('vault-server')).toContain(text);
  }
  for (const text of ['vpc-0a1b2c3d', '10.80.49.0/24']) expect(textOf('platform')).toContain(text);
});

test('destroy does not announce the loss of an existing key, and names what stays in the VPC', () => {
  const deployed = stacks.map((one) => ({ stack: one, addresses: one.allResources().map(({ address }) => address) }));
  const withSeal = [...deployed, { stack: { part: 'seal', resources: () => [] } as never, addresses: [] }];
  const kept = Array.from(whatIsKept(environment!, withSeal), ({ what }) => what).join('\n');
  expect(kept).toContain('security groups with the tag elbv2.k8s.aws/cluster=strongroom-adopted');
  expect(kept).not.toContain('unseal key');
});

test('with an existing key alone, the stack seal keeps the recovery shares', () => {
  const sealKey = `arn:aws:kms:${trial.region}:${trial.account}:key/1`;
  const recovery = { threshold: 2, holders: { ann: {}, ben: {} } };
  const own = synthesize({ project: smallProject({ environments: [{ ...trial, existing: { sealKey }, recovery }] }) });
  const seal = stack('seal', own.stacks);
  expect(seal.resources('aws_secretsmanager_secret')).toHaveLength(2);
  expect(seal.resources('aws_kms_alias').map(({ config }) => config['name'])).toEqual([
    'alias/strongroom-trial-recovery',
  ]);
  expect(stack('vault-server', own.stacks).dependencies).toContain('trial-seal');
  expect(types(own.stacks)).toContain('aws_vpc');
});

describe('beside other environments', () => {
  const replica = existing.sealKey.replace('southeast-1', 'southeast-2');
  const dr = { ...trial, account: adopted.account, region: 'ap-southeast-2', seal: { replicaOf: 'adopted' } };
  const read = (other: object) =>
    smallProject({ environments: [adopted, other as EnvironmentInput] }).environments.at(-1)!;
  const network = { cidr: '10.90.0.0/16', nat: 'single' };

  test('the one that recovers names the replica of the key', () => {
    expect(() => read({ ...dr, network })).toThrow(
      `trial: existing.sealKey: Only the key of 'adopted' can unseal its snapshots. Set this field to its replica, '${replica}'.`,
    );
    expect(unsealKeyId(read({ ...dr, network, existing: { sealKey: replica } }), dr.region)).toBe(replica);
    expect(unsealKeyId(environment!, dr.region)).toBe(replica);
  });

  test('a VPC and a bucket can be shared, and a seal key cannot', () => {
    const second = { ...adopted, name: 'second', vault: { nodes: 3 }, sharesWith: { adopted: ['account'] } };
    expect(() => read(second)).toThrow(/^second: existing.sealKey: 'adopted' has this key too[^\n]*$/);
    expect(read({ ...second, existing: { ...existing, sealKey: undefined } }).network.cidr).toBe('10.80.0.0/16');
  });
});

test.each([
  ['existing.network.vpcId', { network: undefined }],
  ['existing.network.vpcId', { network: { ...environment!.existing.network, vpcId: 'vpc-11111111' } }],
  ['existing.sealKey', { sealKey: undefined }],
  ['existing.sealKey', { sealKey: `${existing.sealKey}0` }],
  ['existing.stateBucket', { stateBucket: { ...existing.stateBucket, name: 'other' } }],
  ['existing.stateBucket', { stateBucket: { ...existing.stateBucket, prefix: 'other' } }],
  ['existing.stateBucket.keyArn', { stateBucket: { ...existing.stateBucket, keyArn: undefined } }],
])('a change of %s is refused in both directions: %j', (field, change) => {
  const other = { ...environment!, existing: { ...environment!.existing, ...change } } as NonNullable<
    typeof environment
  >;
  for (const [before, now] of [
    [environment!, other],
    [other, environment!],
  ] as const) {
    expect(refusalsSince(recordOf([before], stacks), [now], stacks).map(({ at }) => at)).toEqual([`adopted/${field}`]);
  }
});
