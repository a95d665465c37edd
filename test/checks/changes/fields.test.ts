import { fixedFields } from '../../../checks/changes/fixed-fields';
import { recordOf } from '../../../checks/changes/record';
import { refusalsSince } from '../../../checks/changes/refusals';
import { coreParts } from '../../../checks/changes/steps';
import type { Environment, EnvironmentInput } from '../../../config/environment';
import { fields } from '../../../config/schema/environment';
import { synthesize } from '../../../synth/synthesize';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { changed, pathsOf } from '../../refusals/rows';
import { smallProject, trial } from '../../small-project';
import { applied, type Change, guardedByResources, refused } from './fields';

const key = (digits: string) => ({ fingerprint: digits.repeat(10) });
const qa = {
  ...trial,
  name: 'qa',
  disposable: false,
  stages: ['prod'],
  network: { cidr: '10.80.0.0/16', nat: 'perAz', clientCidrs: ['10.200.0.0/16'] },
  cluster: { nodeGroups: { general: { instanceTypes: ['m6i.xlarge'], min: 3, max: 6 } } },
  recovery: { threshold: 3, holders: { ann: key('12AB'), ben: key('34AB'), cat: key('56AB'), dan: key('78AB') } },
  vault: { nodes: 5, loadBalancer: { hostname: 'vault.acme.test' } },
  monitoring: { alertsPage: 'https://docs.acme.test/alerts' },
  backup: {},
  logins: { oidc: {}, github: {} },
} satisfies EnvironmentInput;

const projectWith = (change: Change) => {
  const input = Object.entries(change).reduce<unknown>((all, [path, value]) => changed(all, path, value), qa);
  return smallProject({ environments: [input as EnvironmentInput] });
};

const stacksOf = ([environment]: readonly Environment[], parts: readonly string[]) =>
  parts.map(
    (part) =>
      new SynthesizedStack({ name: `qa-${part}`, environment: environment!, dependencies: [], directory: '' }, {}),
  );

/** Compares the fields alone: the stacks have no resources. */
function refusalsOf(now: Change, before: Change = {}, parts = [...coreParts, 'monitoring']) {
  const [was, is] = [before, { ...before, ...now }].map((one) => projectWith(one).environments);
  const stacks = stacksOf(is!, parts);
  return refusalsSince(recordOf(was!, stacks), is!, stacks);
}

test('every field of an environment has a decision', () => {
  const decided = [
    ...applied,
    ...Object.keys(guardedByResources),
    ...refused.flatMap(([now]) => Object.keys(now)),
    'seal.replicaOf',
  ];
  // A decision is also one for the items of a list. The names in a record stand for all its keys.
  const covers = (field: string) => (path: string) =>
    new RegExp(
      `^${path
        .replace(/(\.\*)+$/, '')
        .replaceAll('.', '\\.')
        .replaceAll('*', '[^.]+')}(\\.|$)`,
    ).test(field) ||
    (field.endsWith('.**') && path.startsWith(field.slice(0, -2)));
  const paths = pathsOf(fields).filter((path) => !/^(existing|name$)/.test(path));
  expect(paths.filter((path) => !decided.some((field) => covers(field)(path)))).toEqual([]);
  expect(applied.filter((field) => !paths.includes(field.replace(/\.\*\*$/, '')))).toEqual([]);
});

test.each(refused.map(([now, at, step, before = {}]) => [now, at, step, before] as const))(
  '%j is refused at %s',
  (now, at, step, before) => {
    const found = refusalsOf(now, before);
    expect(found.map((one) => one.at)).toEqual([`qa/${at}`]);
    expect(found[0]!.steps.join('\n')).toContain(step);
  },
);

test.each<readonly [now: Change, before: Change]>([
  [{ 'cluster.kubernetesVersion': '1.36' }, {}],
  [{ 'versions.images.vault': '2.0.10' }, { 'versions.images.vault': '2.0.9' }],
  [{ 'versions.nodeImage': '1.35.10-20270101' }, { 'versions.nodeImage': '1.35.9-20261201' }],
  [{ 'cluster.nodeGroups.general.min': 1, 'cluster.nodeGroups.general.max': 9 }, {}],
  [{ 'cluster.nodeGroups.general.min': 5, 'cluster.nodeGroups.general.desired': 5 }, {}],
  [{ 'cluster.nodeGroups.more': { instanceTypes: ['t3.large'], min: 1, max: 2 } }, {}],
  [{ logRetentionDays: 400 }, {}],
  [
    { backup: {}, monitoring: qa.monitoring },
    { backup: false, monitoring: false },
  ],
  [{ 'recovery.holders.ann': key('90AB') }, { 'recovery.holders.ann': key('A1A1') }],
  [{ 'logins.github': {} }, { 'logins.github': undefined }],
])('%j is applied', (now, before) => {
  expect(refusalsOf(now, before)).toEqual([]);
});

test('new holders and their new roles get their login to Vault, before any share is replaced', () => {
  const commands = (now: Change) => refusalsOf(now)[0]!.steps.map((step) => step.split('npx strongroom ')[1]);
  const applies = ['bootstrap qa', 'apply qa seal', 'apply qa vault'];
  expect(commands({ 'recovery.holders.eve': key('90AB') })).toEqual([...applies, 'recovery rotate qa']);
  expect(commands({ 'roles.shareHolder': 'holders/{holder}' })).toEqual(applies);
});

test('in an environment that may be deployed, a removed example holder is refused like any other', () => {
  const before = { 'recovery.holders': { ...qa.recovery.holders, eve: key('A1A1') } };
  expect(refusalsOf({ 'recovery.holders': qa.recovery.holders }, before).map(({ at }) => at)).toEqual(['qa/recovery']);
});

test('a field is compared only if the record has it, and the environment has its stack', () => {
  const change = { 'cluster.serviceCidr': '172.21.0.0/16' };
  expect(refusalsOf(change, {}, ['vault'])).toEqual([]);
  const { environments } = projectWith(change);
  const stacks = stacksOf(environments, ['cluster']);
  const { account, region } = qa;
  expect(
    refusalsSince({ fields: { qa: { account, region } }, environments: { qa: {} } }, environments, stacks),
  ).toEqual([]);
});

test('an environment that begins to recover another one is refused', () => {
  const { environments } = projectWith({});
  const recovering = environments.map((one) => ({ ...one, seal: { replicaOf: 'prod' } }));
  const stacks = stacksOf(recovering, coreParts);
  expect(refusalsSince(recordOf(environments, stacks), recovering, stacks).map(({ at }) => at)).toEqual([
    'qa/seal.replicaOf',
  ]);
});

test('rows of the same field record the same value', () => {
  const [environment] = projectWith({}).environments;
  for (const { name, value } of fixedFields)
    expect(value(environment!)).toEqual(fixedFields.find((one) => one.name === name)!.value(environment!));
});

test('a skipped version of Kubernetes is refused', () => {
  const { environments } = projectWith({ 'cluster.kubernetesVersion': '1.36' });
  const stacks = stacksOf(environments, ['cluster']);
  const record = { fields: { qa: { 'cluster.kubernetesVersion': '1.34' } }, environments: { qa: {} } };
  expect(refusalsSince(record, environments, stacks)[0]?.steps).toEqual([
    expect.stringContaining("Apply '1.35' first."),
  ]);
});

test('in the real stacks, each of these changes is refused once, and no refusal of a resource repeats that of a field', () => {
  const rows = Object.entries(guardedByResources).flatMap(([field, row]) => (row ? [[field, ...row] as const] : []));
  const before = Object.fromEntries(rows.map(([field, was]) => [field, was]));
  const now = {
    ...Object.fromEntries(rows.map(([field, , is]) => [field, is])),
    ...{
      backup: false,
      'vault.auditFolder': '/vault/logs',
      'recovery.holders': { ann: key('12AB'), ben: key('34AB'), cat: key('56AB') },
    },
  };
  const [was, is] = [before, now].map((one) => synthesize({ project: projectWith(one) }));
  const found = refusalsSince(recordOf(was!.environments, was!.stacks), is!.environments, is!.stacks);
  expect(found.map(({ at }) => at).sort()).toEqual(
    [
      ...rows.flatMap(([, , , ...places]) => places),
      'platform/velero-namespace',
      'qa/backup',
      'qa/recovery',
      'qa/vault.auditFolder',
    ].sort(),
  );
});
