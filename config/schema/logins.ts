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
  github: jobIssuer.optional(),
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
      /** @default - `oidc.discoveryUrl` of the organization */
      discoveryUrl: issuer.optional(),
      /** Name of each persona's group at the identity provider. @default - `oidc.group` of the organization */
      groups: z.record(z.enum(people), foreignName).optional(),
    })
    .optional(),
  /** Jobs of GitHub Actions that plan and apply. @default - pipelines log in by IAM roles only */
  github: z
    .strictObject({
      /** @default - `github.repositoryId` of the organization */
      repositoryId: repositoryId.optional(),
      /** @default - `github.planWorkflow` of the organization */
      planWorkflow: planWorkflow.optional(),
      /** GitHub environment of the jobs that apply, with its reviewers. @default - the name of this environment */
      applyEnvironment: text(
        /^[\w.-]([\w ./-]{0,253}[\w.-])?$/,
        'the name of a GitHub environment. Use letters, digits and . _ - /, and no blank at either end.',
      ).optional(),
    })
    .optional(),
  /**
   * IAM roles that log in as a persona or a pipeline. Those of `ci-apply` also administer the cluster.
   *
   * @default - `breakGlass` of the organization as break-glass, and as ci-apply to deploy without a pipeline
   */
  roleArns: z.partialRecord(z.enum(roleHolders), distinct(roleArn).min(1)).default({}),
});
