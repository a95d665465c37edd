import { z } from 'zod';
import { isUrl, roleArn, text } from '../../constructs/formats';
import { people, roleHolders } from '../../policies/names';
import { distinct, foreignName } from './formats';

/** Issuer of tokens, spelled as in their claim `iss`. */
export const issuer = text(
  (value) => /^https?:\/\/[\w.-]+(:\d+)?(\/(?!.*\.well-known)[\w./~-]*)?$/.test(value) && isUrl(value),
  'an issuer. Write its URL without .well-known, for example https://login.example.org.',
);

export const jobIssuer = issuer.refine((url) => !url.endsWith('/'), {
  error: ({ input }) => `'${input}' ends with /, but the issuer in the tokens of jobs does not. Remove it.`,
});

export const issuers = z.strictObject({
  /** URL in the claim `iss` of GitHub Actions. @default - `issuers.github` of the organization */
  github: jobIssuer.optional(),
  /** URL in the claim `iss` of GitLab CI. @default - `issuers.gitlab` of the organization */
  gitlab: jobIssuer.optional(),
});

export const repositoryId = text(
  /^[1-9]\d*$/,
  'the ID of a repository. Write the number that `gh api repos/OWNER/NAME --jq .id` prints.',
);

export const planWorkflow = text(
  /^[\w.-]+\/[\w.-]+\/\.github\/workflows\/[\w.-]+\.ya?ml@refs\/(heads|tags)\/[\w./-]+$/,
  'a reusable workflow. Write OWNER/NAME/.github/workflows/FILE.yml@refs/heads/BRANCH.',
);

export const logins = z.strictObject({
  /** Single sign-on for people. `strongroom seed` asks for the client's ID and secret. @default - people log in by IAM roles only */
  oidc: z
    .strictObject({
      /** URL of the issuer. @default - `oidc.discoveryUrl` of the organization */
      discoveryUrl: issuer.optional(),
      /** Name of each persona's group at the identity provider. @default - `oidc.group` of the organization */
      groups: z.record(z.enum(people), foreignName).optional(),
    })
    .optional(),
  /** Jobs of GitHub Actions that plan and apply. @default - pipelines log in by IAM roles only */
  github: z
    .strictObject({
      /** Numeric ID of the repository. @default - `github.repositoryId` of the organization */
      repositoryId: repositoryId.optional(),
      /** Reusable workflow that plans pull requests. @default - `github.planWorkflow` of the organization */
      planWorkflow: planWorkflow.optional(),
      /** GitHub environment of the jobs that apply, with its reviewers. @default - the name of this environment */
      applyEnvironment: text(
        /^[\w.-]([\w ./-]{0,253}[\w.-])?$/,
        'the name of a GitHub environment. Use letters, digits and . _ - /, and no blank at either end.',
      ).optional(),
    })
    .optional(),
  /**
   * ARNs of the IAM roles that log in as a persona or a pipeline. The roles of `ci-apply` also administer the cluster. If you set that key, the
   * break-glass role loses this access unless you list it too. Without `oidc` or `existing.vault`, each of the five personas of people needs a role.
   *
   * @default - the role `roles.breakGlass` for `break-glass` and for `ci-apply`, each unless you set that key
   */
  roleArns: z.partialRecord(z.enum(roleHolders), distinct(roleArn).min(1)).default({}),
});
