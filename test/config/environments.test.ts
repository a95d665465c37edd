import { kubernetesVersions } from '../../config/versions';
import { dr } from '../../environments/dr';
import { local } from '../../environments/local';
import { prod } from '../../environments/prod';
import { staging as example } from '../../environments/staging';
import { roleHolders } from '../../policies/names';
import { loadEnvironments, parseEnvironment } from '../example/project';

const keyOf = (index: number) => `${index}${'0123456789ABCDEF'.repeat(3)}`.slice(0, 40);
/** With keys that are no examples, because all environments may have those. */
const staging = {
  ...example,
  recovery: {
    ...example.recovery,
    holders: Object.fromEntries(
      Object.keys(example.recovery.holders).map((name, index) => [name, { fingerprint: keyOf(index) }]),
    ),
  },
};
/** A copy of staging that someone is about to adapt: only the name is new. */
const copy = { ...staging, name: 'qa' };
/** What is wrong with the copy when some of its values are changed. */
const mistakes = (change: object) => {
  try {
    loadEnvironments([staging, { ...copy, ...change }]);
    return [];
  } catch (error) {
    return (error as Error).message.split('\n');
  }
};
const own = {
  account: '444455556666',
  network: { cidr: '10.80.0.0/16', nat: 'single' },
  recovery: {
    threshold: 2,
    holders: { admin: { fingerprint: '61'.repeat(20) }, devops: { fingerprint: '62'.repeat(20) } },
  },
} as const;

test('all environments of this repository are valid', () => {
  expect(loadEnvironments().length).toBeGreaterThan(0);
});

test('every environment is valid alone, except one that recovers another', () => {
  for (const environment of [local, staging, prod]) expect(() => loadEnvironments([environment])).not.toThrow();
});

test('roles, zones, groups and tags follow from account, region, name and organization', () => {
  expect(parseEnvironment(staging)).toMatchObject({
    network: { availabilityZones: ['ap-southeast-1a', 'ap-southeast-1b', 'ap-southeast-1c'] },
    cluster: { adminRoleArns: ['arn:aws:iam::222233334444:role/platform/cluster-admin'] },
    seal: { breakGlassRoleArn: 'arn:aws:iam::222233334444:role/platform/break-glass' },
    recovery: {
      ceremonyRoleArn: 'arn:aws:iam::222233334444:role/recovery/ceremony',
      holders: { 'backup-1': { readerRoleArn: 'arn:aws:iam::222233334444:role/recovery/backup-1' } },
    },
    logins: {
      oidc: { groups: { operator: 'vault-staging-operator' } },
      github: { repositoryId: '700100200', applyEnvironment: 'staging' },
      roleArns: { 'break-glass': ['arn:aws:iam::222233334444:role/platform/break-glass'] },
    },
    tags: { owner: 'platform-team', environment: 'staging', 'cost-centre': 'cc-1002' },
  });
});

test('a complete environment is valid, and reading it again changes nothing', () => {
  const complete = parseEnvironment(prod);
  expect(parseEnvironment(complete)).toEqual(complete);
});

test.each(kubernetesVersions)('Kubernetes %s is accepted', (kubernetesVersion) => {
  const { cluster } = prod;
  expect(() => parseEnvironment({ ...prod, cluster: { ...cluster, kubernetesVersion } })).not.toThrow();
});

test('people and pipelines may log in by IAM roles alone', () => {
  const roleArns = Object.fromEntries(
    roleHolders.map((holder) => [holder, [`arn:aws:iam::111122223333:role/login-${holder}`]]),
  );
  expect(() => parseEnvironment({ ...prod, logins: { roleArns } })).not.toThrow();
});

test('all mistakes in all environments are reported together', () => {
  const { vault } = prod;
  expect(() =>
    loadEnvironments([
      { ...prod, stages: [], vault: { ...vault, nodes: 4 } },
      { ...staging, region: 1 },
    ]),
  ).toThrow(/^prod: stages: .*\nprod: vault.nodes: .*\nstaging: region: .*$/);
});

test('more than 40 tags are refused', () => {
  const tags = Object.fromEntries(Array.from({ length: 52 }, (_, index) => [`tag-${index}`, 'x']));
  expect(() => parseEnvironment({ ...prod, tags: { ...prod.tags, ...tags } })).toThrow(
    'prod: tags: 55 tags are too many. Use at most 40',
  );
});

test('a copied environment is accepted once it has an account, a range and holders of its own', () => {
  expect(mistakes(own)).toEqual([]);
});

test('for a copied environment, the error lists all values that still belong to the original', () => {
  expect(mistakes({}).map((line) => line.split(': ', 2).join(': '))).toEqual([
    'qa: network.cidr',
    'qa: account',
    ...['admin', 'devops', 'security', 'backup-1', 'backup-2'].map(
      (name) => `qa: recovery.holders.${name}.fingerprint`,
    ),
  ]);
});

test('two environments can share a value if one of them confirms it', () => {
  const { recovery } = staging;
  expect(mistakes({ ...own, recovery })).toHaveLength(5);
  expect(mistakes({ ...own, recovery, sharesWith: { staging: ['holders'] } })).toEqual([]);
});

test('two environments in one account can both trust GitHub', () => {
  const sharesWith = { staging: ['account', 'holders'] };
  expect(mistakes({ ...own, account: staging.account, sharesWith })).toEqual([]);
});

test('overlapping ranges of two environments are refused', () => {
  expect(mistakes({ ...own, network: { cidr: '10.16.64.0/18', nat: 'single' } })).toEqual([
    "qa: network.cidr: 10.16.64.0/18 overlaps 10.16.0.0/16 of 'staging', so that the two could never be connected. Use a free range.",
  ]);
});

test('an environment recovers another one only in its account, and where the key has a replica', () => {
  expect(() => loadEnvironments([prod, dr])).not.toThrow();
  const refusal = "dr: seal.replicaOf: 'prod' has no replica of its key in ap-southeast-2";
  expect(() => loadEnvironments([dr])).toThrow(refusal);
  expect(() => loadEnvironments([{ ...prod, seal: {} }, dr])).toThrow(refusal);
  expect(() => loadEnvironments([prod, { ...dr, account: '999988887777' }])).toThrow('of account 999988887777');
});
