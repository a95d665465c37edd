import { execFileSync } from 'node:child_process';
import { load } from 'js-yaml';
import { synthesize } from '../../synth/synthesize';
import { pipelines } from '../../toolkit/project/generated/pipelines';
import { example } from '../example/project';
import { smallProject, trial } from '../small-project';
import { Folder } from '../toolkit/review/check/small-project';

// biome-ignore lint/suspicious/noExplicitAny: the schema is GitLab's.
const pipelineOf = (project = example): any => load(new Map(pipelines.files(project, [])).get('.gitlab-ci.yml')!);
const pipeline = pipelineOf();

test('an environment is applied after all earlier ones, and waits for no later one', () => {
  expect(pipeline['apply dev'].needs).toEqual(['save dev']);
  expect(pipeline['apply prod'].needs).toEqual([
    'save prod',
    { job: 'apply dev', optional: true },
    { job: 'apply staging', optional: true },
  ]);
  expect(pipeline['.save'].needs).toEqual(['test', 'scan']);
});

test('no job gets a runner that can apply before a person has started it in its environment', () => {
  const names = Object.keys(pipeline).filter((name) => String(pipeline[name].tags).startsWith('strongroom-apply-'));
  expect(names).toEqual(expect.arrayContaining(['save prod', 'apply prod']));
  for (const { environment, rules, variables } of names.map((name) => pipeline[name])) {
    expect(environment.name ?? environment).toBe(variables.ENVIRONMENT);
    expect(rules).toMatchObject([{ when: 'never' }, { when: 'manual', allow_failure: false }]);
  }
});

test('with a role that only saves plans, they are saved without an approval, and the role that plans cannot write them', () => {
  const role = (job: string) => `arn:aws:iam::${trial.account}:role/strongroom-trial-ci-${job}`;
  const logins = { oidc: {}, roleArns: { 'ci-plan': [role('plan'), role('save')], 'ci-apply': [role('apply')] } };
  const project = smallProject({ pipelines: ['gitlab'], environments: [{ ...trial, logins }] });
  const job = pipelineOf({
    ...project,
    environments: project.environments.map((one) => ({ ...one, disposable: false })),
  })['save trial'];
  expect(job).toMatchObject({ tags: ['strongroom-save-trial'], variables: { LOGIN: 'save' } });
  expect(job.rules[1]).not.toHaveProperty('when');
  const bootstrap = synthesize({ project }).stacks.find(({ part }) => part === 'bootstrap')!;
  const statements = bootstrap
    .resources('aws_s3_bucket_policy')
    .flatMap(({ config }) => JSON.parse(String(config['policy'])).Statement);
  const allowed = (sid: string) => statements.find(({ Sid }) => Sid === sid).Condition.ArnNotEquals['aws:PrincipalArn'];
  expect([allowed('OneRoleWrites'), allowed('OneRoleReads')]).toEqual([[role('save'), role('apply')], [role('apply')]]);
});

test.each([
  ['dev', true],
  ['staging,dev', true],
  ['dev prod', true],
  ['dev-eu prod', false],
  ['my-dev', false],
])('STRONGROOM_ENVIRONMENTS=%s has the jobs of dev: %s', (value, expected) => {
  for (const job of ['plan', 'save', 'apply']) {
    const [, pattern] = / !~ \/(.*)\/$/.exec(pipeline[`${job} dev`].rules[0].if)!;
    expect(new RegExp(pattern!).test(value)).toBe(expected);
  }
});

test('a merge request that is behind is planned with the newer work of its target branch', () => {
  const origin = new Folder().write({ first: '' }).commit();
  const clone = new Folder();
  execFileSync('git', ['clone', '--quiet', origin.root, clone.root]);
  clone.write({ requested: '' }).commit();
  origin.write({ newer: '' }).commit();
  const env = {
    ...process.env,
    CI_MERGE_REQUEST_IID: '7',
    CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
    CI_JOB_STAGE: 'plan',
  };
  const script = `${pipeline.default.before_script[0]}\ngit diff --name-status "$base" HEAD`;
  expect(execFileSync('bash', ['-ec', script], { cwd: clone.root, env, encoding: 'utf8' })).toBe('A\trequested\n');
});

test('Trivy is built with a pinned Go, which is chosen before the experiment is set', () => {
  const go = '#!/bin/sh\n[ -z "$GOEXPERIMENT" ] && [ "$1" = env ] || exit 2\necho "$PWD/$GOTOOLCHAIN"\n';
  const folder = new Folder().write({ go, 'go1.26.12/bin/go': '#!/bin/sh\necho "$GOEXPERIMENT $1"\n' });
  const script = `chmod -R +x .; PATH=$PWD:$PATH\n${pipeline.scan.script[0]}`;
  expect(execFileSync('bash', ['-ec', script], { cwd: folder.root, encoding: 'utf8' })).toBe('jsonv2 install\n');
});
