import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { DescribeKeyCommand, KMSClient, UpdateKeyDescriptionCommand } from '@aws-sdk/client-kms';
import type { ListrTask } from 'listr2';
import { IdentityProvider } from '../../region/identity-provider';
import { unsealKeyAlias } from '../../stacks/names';
import { awsAccess } from '../context';
import type { AccountRun } from './account-run';
import { Github } from './github';
import { claims, Jobs } from './jobs';
import { type Results, Skip } from './results';

/**
 * Runs the commands of the workflows in their order, as GitHub would. The trust policies decide which job can log in. They work on one stack,
 * whose key somebody has changed by hand.
 */
export function pipelines(run: AccountRun, results: Results): ListrTask[] {
  const { name } = run.environment;
  let jobs: Jobs | undefined;
  let signer: IdentityProvider | undefined;
  const job = () => {
    if (!jobs) throw new Skip('the first job could not start');
    return jobs;
  };
  const kms = () => {
    if (!run.applied.has(run.stack('seal'))) throw new Skip('the key was not created');
    return new KMSClient(awsAccess(run.environment));
  };
  const KeyId = `alias/${unsealKeyAlias(name)}`;
  const description = async () => (await kms().send(new DescribeKeyCommand({ KeyId }))).KeyMetadata!.Description;
  const changeByHand = async () => {
    const { KeyMetadata } = await kms().send(new DescribeKeyCommand({ KeyId }));
    await kms().send(new UpdateKeyDescriptionCommand({ KeyId: KeyMetadata!.KeyId, Description: 'by hand' }));
  };
  const needsCommit = () => {
    const changed = execFileSync('git', ['status', '--porcelain', '--untracked-files=no'], { encoding: 'utf8' });
    if (changed) throw new Skip('plans are saved for a commit, and this checkout has changes');
  };
  const isAsDeclared = async () => {
    if ((await description()) !== declared) throw new Error(`the key is still described as '${await description()}'`);
  };
  let declared: string | undefined;
  return [
    results.check('pull request: the plan is in one comment, which the next plan replaces', async () => {
      await run.terraform();
      signer = await IdentityProvider.start();
      const github = await Github.start(run.aws!.url, run.stacks, signer);
      // This part has no cluster through which the jobs could find Vault.
      const env = { AWS_ENDPOINT_URL_EKS: run.eks!.url, VAULT_ADDR: 'https://127.0.0.1:1' };
      jobs = new Jobs({ github, folder: resolve(run.folder, 'jobs'), stacks: 'seal', env });
      declared = await description();
      await changeByHand();
      await job().run('plan.yml', 'plan', claims['pull request']);
      for (let time = 0; time < 2; time++) await job().run('pull-request.yml', 'comment');
      const { comments } = job().runner.github;
      if (comments.length !== 1 || !comments[0]!.body.includes('description'))
        throw new Error(JSON.stringify(comments));
      return comments[0]!.body.split('\n')[1];
    }),
    results.check('drift: an issue is opened', async () => {
      // Both workflows plan with the same job, so this takes the review of the pull request.
      await job().run('drift.yml', 'issue');
      const [issue] = job().runner.github.issues;
      if (!issue?.body.includes('description')) throw new Error(JSON.stringify(job().runner.github.issues));
      return undefined;
    }),
    results.check('pull request: its job can neither save plans nor apply', async () => {
      for (const [file, other] of [
        ['apply.yml', 'plan'],
        ['apply.yml', 'apply'],
      ] as const) {
        const refusal = await job()
          .run(file, other, claims['pull request'])
          .then(
            () => 'it could',
            (error: Error) => error.message,
          );
        if (!refusal.includes('This job cannot assume')) throw new Error(refusal);
      }
      return undefined;
    }),
    results.check('apply: the plan of main is saved, summarized and applied', async () => {
      needsCommit();
      await job().save();
      await job().run('apply.yml', 'apply', claims.apply);
      await isAsDeclared();
      return undefined;
    }),
    results.check('apply: the next merge leaves out the stack that was applied', async () => {
      if ((await description()) !== declared) throw new Skip('nothing was applied');
      const { leftOut, stacks } = await job().planMerge();
      if (leftOut?.join() !== `${name}-seal`) throw new Error(`it planned ${stacks.map((one) => one.name).join()}`);
      return undefined;
    }),
    results.check(
      'drift: the issue names stacks that are not applied, and is closed when nothing differs',
      async () => {
        if ((await description()) !== declared) throw new Skip('nothing was applied');
        await job().run('plan.yml', 'plan', claims.nightly);
        await job().run('drift.yml', 'issue');
        const [issue] = job().runner.github.issues;
        if (issue?.state === 'closed' || !issue?.body.includes('`vault`: is not deployed'))
          throw new Error(JSON.stringify(issue));
        // This part has no cluster, so it cannot apply these stacks.
        const file = resolve(job().runner.folder, `reviews/${name}.json`);
        writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), notApplied: [] }));
        await job().run('drift.yml', 'issue');
        const states = job().runner.github.issues.map(({ state }) => state);
        if (states.join() !== 'closed') throw new Error(`the issues are ${states.join()}`);
        return undefined;
      },
    ),
    results.check('GitLab: the jobs of main save and apply a plan', async () => {
      needsCommit();
      await changeByHand();
      for (const name of ['save', 'apply']) await job().runOnGitlab(name);
      await isAsDeclared();
      return undefined;
    }),
    { title: 'stop', task: () => Promise.all([signer?.stop(), jobs?.runner.github.stop()]) },
  ];
}
