import { failure, ok, warning } from '../../../../checks/compliance/finding';
import type { Check } from '../../../operate/doctor/check';
import { askGithub } from './github';

/** Names of GitHub Enterprise Cloud in the API. Older contracts have the last two. */
const enterprisePlans = ['enterprise', 'business', 'business_plus'];

/** @see https://docs.github.com/en/actions/managing-workflow-runs-and-deployments/managing-deployments/reviewing-deployments */
export const approvals: Check = {
  id: 'approvals',
  why: 'In a private repository, only GitHub Enterprise Cloud waits for reviewers. With another plan, each merge is applied without an approval.',
  run: async ({ environment: { issuers, logins, production }, identity }) => {
    if (!logins.github) return ok('not configured');
    if (issuers.github.endsWith('/_services/token')) {
      return warning(
        'the generated workflows do not run on GitHub Enterprise Server',
        'set pipelines: [] in strongroom.config.ts, and write your own',
      );
    }
    if (issuers.github !== 'https://token.actions.githubusercontent.com') return ok(`not checked: ${issuers.github}`);
    const repository = await askGithub(`repositories/${logins.github.repositoryId}`, identity);
    if (!repository) return warning('not checked: the repository was not found', 'make the check github pass first');
    const { full_name: name, visibility } = repository;
    // Only enterprises have internal repositories.
    if (visibility === 'public' || visibility === 'internal')
      return ok(`${name} is ${visibility}, so it can require reviewers`);
    const owner = repository['owner'] as { readonly login: string; readonly type: string };
    const account =
      owner.type === 'Organization'
        ? await askGithub(`orgs/${owner.login}`, identity)
        : { plan: { name: 'of a personal account' } };
    const plan = (account?.['plan'] as { readonly name: string } | undefined)?.name;
    if (plan === undefined) {
      return warning(
        `${name} is private, and this token cannot read the plan of ${owner.login}`,
        `make sure that ${owner.login} has GitHub Enterprise Cloud, or set GITHUB_TOKEN to a token of one of its owners`,
      );
    }
    if (enterprisePlans.includes(plan)) return ok(`${owner.login} has GitHub Enterprise Cloud`);
    return (production ? failure : warning)(
      `${name} is private, and the plan ${plan} cannot enforce approvals`,
      "move the repository to GitHub Enterprise Cloud, or leave this environment out of STRONGROOM_ENVIRONMENTS and replace its logins.github by a role in logins.roleArns['ci-plan']",
    );
  },
};
