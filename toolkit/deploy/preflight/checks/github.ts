import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { UserError } from '../../../../constructs/user-error';
import { request } from '../../../clients/web';
import type { Identity } from '../../../identity';
import type { Check } from '../../../operate/doctor/check';

const tokenIn = ({ variables }: Identity): string | undefined => variables['GITHUB_TOKEN'] || variables['GH_TOKEN'];

/** Reads a path of GitHub's API. @returns nothing if it does not exist, or is hidden from the caller. */
export async function askGithub(
  path: string,
  identity: Identity,
): Promise<Readonly<Record<string, unknown>> | undefined> {
  const token = tokenIn(identity);
  const headers = token ? { authorization: `Bearer ${token}` } : {};
  const answer = await request(`https://api.github.com/${path}`, { headers }).catch(() =>
    Promise.reject(new UserError('GitHub cannot be reached from here.')),
  );
  if (answer.status === 404) return undefined;
  if (!answer.ok) throw new UserError(`GitHub answers with ${answer.status}. Set GITHUB_TOKEN to a valid token.`);
  return (await answer.json()) as Readonly<Record<string, unknown>>;
}

export const github: Check = {
  id: 'github',
  why: 'The roles of CI trust one repository, by its number. The reviewers of its GitHub environment approve each apply.',
  run: async ({ environment, identity }) => {
    const { issuers, logins } = environment;
    if (!logins.github) return ok('not configured');
    if (issuers.github !== 'https://token.actions.githubusercontent.com') return ok(`not checked: ${issuers.github}`);
    const { repositoryId, planWorkflow, applyEnvironment } = logins.github;
    const token = tokenIn(identity);
    const ask = (path: string) => askGithub(path, identity);
    const name = (await ask(`repositories/${repositoryId}`))?.['full_name'];
    if (typeof name !== 'string') {
      const fix = `correct logins.github.repositoryId${token ? '' : ', or set GITHUB_TOKEN if the repository is private'}`;
      return failure(`no repository has the ID ${repositoryId}`, fix);
    }
    const [owner] = name.split('/');
    if (!planWorkflow.startsWith(`${owner}/`)) {
      return failure(`${name} has another owner than ${planWorkflow}`, `use a workflow of ${owner}`);
    }
    const rules = (await ask(`repos/${name}/environments/${encodeURIComponent(applyEnvironment)}`))?.[
      'protection_rules'
    ];
    const reviewed = Array.isArray(rules) && rules.some(({ type }) => type === 'required_reviewers');
    if (reviewed) return ok(`${name}, with reviewers for '${applyEnvironment}'`);
    return warning(
      `the GitHub environment '${applyEnvironment}' of ${name} has no reviewers`,
      `create it with required reviewers at https://github.com/${name}/settings/environments`,
    );
  },
};
