import type { Environment } from '../../config/environment';
import { newEnvironment } from '../../config/new-environment';
import { generalGroupsOf } from '../../config/node-groups';
import { readProject } from '../../config/project';
import { dr } from '../../environments/dr';
import { prod } from '../../environments/prod';
import { inputsFrom, projectAnswers } from '../../toolkit/project/new/answers';
import { FakeIo } from '../context';
import { example, loadEnvironments } from '../example/project';

const answers = {
  ...{ name: 'fresh', account: '987654321099', region: 'eu-central-1', cidr: '10.99.0.0/16', size: 'small' },
  ...{ logins: 'iam', holders: 'admin,security,devops,ann', alerts: 'none', costCentre: '42' },
};
const roleNames = ({ cluster, logins, recovery, seal }: Environment) =>
  JSON.stringify([cluster, logins, recovery, seal]).match(/(?<=:role\/[\w-]+\/)[\w-]+/g)!;

test.each([
  ['eu-north-1', 'small', 't3.large', 't3.medium'],
  ['ap-northeast-2', 'production', 'm6i.xlarge', 'm6i.large'],
  ['eu-south-2', 'medium', 'm7i.large', 'm7i.large'],
  ['ap-southeast-4', 'production', 'm7i.xlarge', 'm7i.large'],
  ['me-central-1', 'small', 'm6i.large', 'm6i.large'],
])('in %s, a %s environment gets %s, and %s for Vault', (region, size, general, ofVault) => {
  const { cluster, vault } = newEnvironment({ ...answers, region, size }, example).environment;
  expect([cluster.nodeGroups['general']!.instanceTypes, vault.instanceType]).toEqual([[general], ofVault]);
});

test.each(['small', 'medium', 'production'])(
  'the autoscaler can add a node in each zone of a %s environment',
  (size) => {
    const groups = generalGroupsOf(newEnvironment({ ...answers, size }, example).environment);
    expect(groups.map(({ zones }) => zones)).toEqual([['eu-central-1a'], ['eu-central-1b'], ['eu-central-1c']]);
    expect(groups.filter(({ nodes }) => nodes.max <= nodes.min || nodes.desired !== undefined)).toEqual([]);
  },
);

test('no role of a new environment has a common name, also if holders are called like personas', () => {
  const names = roleNames(newEnvironment(answers, example).environment);
  expect(names).toEqual(expect.arrayContaining(['vault-share-admin', 'vault-login-admin', 'vault-break-glass']));
  expect(names.filter((name) => !name.startsWith('vault-'))).toEqual([]);
});

test('a name that the organization has chosen stays', () => {
  const organization = {
    ...example.organization,
    roles: { ...example.organization.roles, breakGlass: 'acme/emergency' },
  };
  const { seal } = newEnvironment(answers, { ...example, organization }).environment;
  expect(seal.breakGlassRoleArn).toBe('arn:aws:iam::987654321099:role/acme/emergency');
});

test('a new project has these names in its organization', async () => {
  const { organization, environment } = inputsFrom(await projectAnswers(new FakeIo(), {}));
  expect(environment).not.toHaveProperty('roles');
  const [first] = readProject(
    { organization, environments: [{ ...environment, tenants: [] }] },
    example.root,
  ).environments;
  expect(roleNames(first!).filter((name) => !name.startsWith('vault-'))).toEqual([]);
});

test('an environment that recovers another one has the same break-glass role', () => {
  const roles = { breakGlass: 'platform/vault-break-glass' };
  expect(() => loadEnvironments([{ ...prod, roles }, dr])).toThrow(
    /^dr: roles.breakGlass: .* Name this role here too\.$/,
  );
  expect(
    loadEnvironments([
      { ...prod, roles },
      { ...dr, roles },
    ]),
  ).toHaveLength(2);
});
