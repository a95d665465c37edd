import type { ListrTask } from 'listr2';
import { isNobody } from '../kubernetes-logins';
import type { Results } from '../results';
import type { Logins } from './logins';

/** Limits of the jobs that plan these stacks, by the tokens that GitHub would sign for them. */
export function pipelines(results: Results, logins: Logins): ListrTask[] {
  return [
    results.check('CI: a job of the plan workflow changes nothing, and reads no secret', async () => {
      const session = await logins.jwt('github', 'ci-plan');
      await session.isRefused('POST', 'sys/policies/acl/ci-plan', { policy: 'path "*" { capabilities = ["sudo"] }' });
      await session.isRefused('GET', 'kgc/data/api-credentials');
      return undefined;
    }),
    results.check('CI: a job of another repository or workflow cannot log in', async () => {
      const others = [
        { repository_id: '4711' },
        { job_workflow_ref: 'somebody/else/.github/workflows/plan.yml@refs/heads/main' },
      ];
      for (const other of others) await isNobody(logins.jwt('github', 'ci-plan', other), JSON.stringify(other));
      return undefined;
    }),
  ];
}
