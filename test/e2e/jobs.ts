import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { load } from 'js-yaml';
import { organization } from '../../environments/organization';
import { Child } from '../../toolkit/clients/process';
import type { Status } from '../../toolkit/io';
import type { Review } from '../../toolkit/review/plan/review';
import { workflows } from '../workflows/workflow';
import type { Github } from './github';

const planWorkflow = organization.github.planWorkflow;
const repository = planWorkflow.split('/').slice(0, 2).join('/');
const common = { repository_id: organization.github.repositoryId };
const onMain = {
  ...common,
  ref: 'refs/heads/main',
  job_workflow_ref: `${repository}/.github/workflows/apply.yml@refs/heads/main`,
};

/** Claims of the jobs that log in. */
export const claims = {
  'pull request': {
    ...common,
    ref: 'refs/pull/7/merge',
    job_workflow_ref: planWorkflow,
    sub: `repo:${repository}:pull_request`,
  },
  nightly: {
    ...common,
    ref: 'refs/heads/main',
    job_workflow_ref: planWorkflow,
    sub: `repo:${repository}:ref:refs/heads/main`,
  },
  save: { ...onMain, sub: `repo:${repository}:ref:refs/heads/main` },
  apply: { ...onMain, environment: 'local', sub: `repo:${repository}:environment:local` },
} as const;

/** The machine that runs the jobs for the environment `local`. */
interface Runner {
  readonly github: Github;
  readonly folder: string;
  /** Value of the repository's variable STRONGROOM_STACKS. */
  readonly stacks: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Runs jobs of workflows on this machine. Their actions have nothing to do here. */
export class Jobs {
  /** Digest of the plans that were reviewed. */
  private digest = '';

  constructor(readonly runner: Runner) {}

  /** Runs the jobs of the apply workflow that come before its approval. It was started by hand, so it plans all stacks. */
  async save(): Promise<void> {
    await this.run('apply.yml', 'plan', claims.save);
    const outputs = await this.run('apply.yml', 'summary');
    const [toApply, ...others] = JSON.parse(outputs.replace('changed=', ''));
    if (toApply?.environment !== 'local' || others.length > 0) throw new Error(`the summary has the output ${outputs}`);
    this.digest = toApply.digest;
  }

  /** Runs the job that plans a merge. @returns its review. */
  async planMerge(): Promise<Review> {
    await this.run('apply.yml', 'plan', claims.save, 'push');
    return JSON.parse(readFileSync(join(this.runner.folder, 'reviews/local.json'), 'utf8'));
  }

  /** @param claims Claims of its token. @default - it cannot log in @returns its outputs. */
  async run(
    file: string,
    name: string,
    claims?: Readonly<Record<string, string>>,
    event = 'workflow_dispatch',
  ): Promise<string> {
    const { permissions = {}, env = {}, steps = [] } = workflows.get(file)!.get(name)!;
    const reviews = join(this.runner.folder, 'reviews');
    const outputs = join(this.runner.folder, `${name}.outputs`);
    mkdirSync(reviews, { recursive: true });
    writeFileSync(outputs, '');
    this.runner.github.claims = claims ?? {};
    const { url } = this.runner.github;
    const variables = {
      // The artifacts of one job are the files of the next.
      RUNNER_TEMP: reviews,
      PATH: `${this.fastNpx()}:${process.env['PATH']}`,
      STRONGROOM_ENVIRONMENTS: 'local',
      GITHUB_OUTPUT: outputs,
      GITHUB_STEP_SUMMARY: join(this.runner.folder, 'summary.md'),
      GITHUB_API_URL: `${url}/api`,
      GITHUB_REPOSITORY: repository,
      GITHUB_BASE_REF: claims?.['sub']?.endsWith('pull_request') && !this.runner.stacks ? 'main' : '',
      GITHUB_EVENT_NAME: event,
      GITHUB_REF: 'refs/pull/7/merge',
      AWS_ENDPOINT_URL_STS: url,
      ...(permissions['id-token'] && {
        ACTIONS_ID_TOKEN_REQUEST_URL: `${url}/token?job=1`,
        ACTIONS_ID_TOKEN_REQUEST_TOKEN: 'known to this job',
      }),
    };
    for (const step of steps) {
      if (!step.run) continue;
      const own = Object.entries({ ...env, ...step.env }).map(([key, value]) => [key, this.valueOf(value)]);
      await this.shell(step.run.replaceAll(' reviews', ` ${reviews}`), { ...variables, ...Object.fromEntries(own) });
    }
    return readFileSync(outputs, 'utf8').trim();
  }

  /** Runs a job of .gitlab-ci.yml with the login of its runner. */
  async runOnGitlab(name: string): Promise<void> {
    const { script } = (load(readFileSync('.gitlab-ci.yml', 'utf8')) as Record<string, { script: string[] }>)[
      `.${name}`
    ]!;
    const variables = {
      ENVIRONMENT: 'local',
      LOGIN: 'apply',
      CI_PIPELINE_SOURCE: 'web',
      STACKS: this.runner.stacks,
    };
    await this.shell(script.join('\n').replace(/(?<=[ "])reviews/g, join(this.runner.folder, 'gitlab')), variables);
  }

  /** Returns a folder with a stand-in for npx, which takes seconds for each call in a clone. The jobs of GitLab use the real npx. */
  private fastNpx(): string {
    const folder = resolve(this.runner.folder, 'bin');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'npx'), '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
    writeFileSync(join(folder, 'strongroom'), '#!/bin/sh\nexec node cli/bin.js "$@"\n', { mode: 0o755 });
    return folder;
  }

  private valueOf(text: string): string {
    const values: Readonly<Record<string, string>> = {
      'matrix.environment': 'local',
      'matrix.digest': this.digest,
      'vars.STRONGROOM_STACKS': this.runner.stacks,
      'vars.STRONGROOM_ENVIRONMENTS': 'local',
      'github.token': 'of this job',
      'inputs.approve': '',
    };
    return text.replace(/\$\{\{ (.*?) \}\}/g, (_, expression) => {
      const value = expression.startsWith('secrets.') ? '' : values[expression];
      if (value === undefined) throw new Error(`This test has no value for ${expression}.`);
      return value;
    });
  }

  private async shell(script: string, variables: NodeJS.ProcessEnv): Promise<void> {
    const { folder } = this.runner;
    const env = { ...process.env, CDKTF_OUTDIR: join(folder, 'cdktf.out'), ...this.runner.env, ...variables };
    const { code, lastLines } = await runStep(script, env, join(folder, 'pipelines.log'));
    if (code !== 0) throw new Error(`${script.trim()}\nended with ${code}: ${lastLines.join('\n')}`);
  }
}

/** Runs a script as GitHub runs a step. */
export async function runStep(script: string, env: NodeJS.ProcessEnv, logFile: string, say?: Status) {
  const lines: string[] = [];
  const onLine = (line: string) => {
    lines.push(line);
    say?.(line);
  };
  const { exitCode } = new Child({ name: script, command: ['bash', '-e', '-c', script], env, logFile, onLine });
  return { code: await exitCode, lastLines: lines.slice(-40) };
}
