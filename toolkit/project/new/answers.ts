import { z } from 'zod';
import { type Answers, newEnvironment, proposals } from '../../../config/new-environment';
import { readProject } from '../../../config/project';
import { proposedRoles } from '../../../config/proposed-names';
import { repositoryId } from '../../../config/schema/logins';
import { type OrganizationInput, organizationSchema } from '../../../config/schema/organization';
import { mistakesIn } from '../../../constructs/explain';
import { accountId, text } from '../../../constructs/formats';
import { UserError } from '../../../constructs/user-error';
import { answersTo } from '../../input/questions';
import type { Io } from '../../io';
import { camelCase, isFreeIdentifier } from '../source-text';
import { checkTenantName } from '../tenant-new/tenant-source';

/** What a person decides about a new project. `name` is that of its first environment. */
export interface ProjectAnswers extends Omit<Answers, 'logins'> {
  /** The project's repository at GitHub, as `OWNER/NAME`. */
  readonly repository: string;
  readonly repositoryId: string;
  /** URL of the identity provider of people, or `none` for logins by IAM roles. */
  readonly sso: string;
  /** Value of the tag `owner`. */
  readonly owner: string;
  /** Name of the first tenant. */
  readonly tenant: string;
}

const questions = {
  name: 'Name of the first environment',
  account: 'Its AWS account ID',
  region: 'Its AWS region',
  repository: 'Repository of this project at GitHub, as OWNER/NAME',
  repositoryId: 'Its ID, which `gh api repos/OWNER/NAME --jq .id` prints',
  sso: 'URL of your identity provider (OIDC), or none for logins by IAM roles',
  holders: 'Holders of recovery shares, as ann=<OpenPGP fingerprint>,ben=…, or their names only for now',
  costCentre: 'Cost centre, for the tags of AWS resources',
};

/** Where a value is a company's own, it is one that `preflight` reports as an example. */
const proposed = {
  ...{ name: 'dev', account: '111122223333', region: 'ap-southeast-1' },
  ...proposals([]),
  ...{ repository: 'strongroom-example/platform', repositoryId: '700100200', sso: 'none' },
  ...{ owner: 'platform-team', tenant: 'demo' },
} as ProjectAnswers;

const schema = z.object({
  // A wrong one would be reported again for each IAM role.
  account: accountId,
  repository: text(/^[\w.-]+\/[\w.-]+$/, 'a repository at GitHub. Write it as OWNER/NAME.'),
  'repository-id': repositoryId,
  sso: organizationSchema.shape.oidc.unwrap().shape.discoveryUrl.optional(),
  owner: organizationSchema.shape.owner,
});

/**
 * Asks for the answers that are not given. Without a terminal, the proposals are used.
 *
 * @throws UserError if a given answer is not valid.
 */
export async function projectAnswers(io: Io, given: Partial<ProjectAnswers>): Promise<ProjectAnswers> {
  const check = (answers: Partial<ProjectAnswers>) => void inputsFrom({ ...proposed, ...answers });
  return { ...proposed, ...(await answersTo(io, { questions, proposed, check }, given)) };
}

/**
 * Returns what the files of the organization and of the first environment say.
 *
 * @throws UserError with a line for each mistake.
 */
export function inputsFrom({ repository, repositoryId, sso, owner, tenant, ...answers }: ProjectAnswers) {
  const discoveryUrl = sso === 'none' ? undefined : sso;
  const mistakes = mistakesIn(schema, {
    ...answers,
    repository,
    'repository-id': repositoryId,
    sso: discoveryUrl,
    owner,
  });
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
  checkTenantName(tenant);
  const organization = {
    owner,
    ...(discoveryUrl && { oidc: { discoveryUrl } }),
    github: { repositoryId, planWorkflow: `${repository}/.github/workflows/plan.yml@refs/heads/main` },
    alertsPage: `https://github.com/${repository}/blob/main/docs/alerts.md`,
    roles: proposedRoles,
  } satisfies OrganizationInput;
  const empty = readProject({ organization, environments: [] }, process.cwd());
  const { input } = newEnvironment({ ...answers, logins: discoveryUrl ? 'sso' : 'iam' }, empty);
  const { name } = input;
  if (!isFreeIdentifier(camelCase(name)) || ['all', 'environments', 'index', 'organization'].includes(name))
    throw new UserError(`name: '${name}' has another meaning in environments/ or in TypeScript. Use another name.`);
  return { organization, environment: { ...input, namespaces: { [tenant]: { owner: tenant } }, tenants: [tenant] } };
}
