import { z } from 'zod';
import { text, url } from '../../constructs/formats';
import { publicCidrs } from './formats';
import { issuer, jobIssuer, planWorkflow, repositoryId } from './logins';
import { trimmedValue } from './tags';

const ROLE = /^([\w+=,.@-]+\/)*[\w+=,.@-]{1,64}$/;
const role = text(ROLE, 'the path and name of an IAM role. Write it as platform/break-glass.');

export const defaultGroup = 'vault-{environment}-{persona}';

/** In characters, as config/schema/recovery.ts allows. */
const LONGEST_HOLDER = 30;

const holderRole = text(
  (name) => /\{holder\}[^/]*$/.test(name) && ROLE.test(name.replace('{holder}', 'x'.repeat(LONGEST_HOLDER))),
  'a pattern for IAM roles. Write {holder} once in the name, not in its path, and leave 30 of the 64 characters to it.',
);

/** Names of IAM roles in one environment. */
export const ownRoles = z.strictObject({
  /** Role that administers the cluster. @default - `roles.clusterAdmin` of the organization */
  clusterAdmin: role.exactOptional(),
  /** Role for emergencies, and for deleting resources that hold data. @default - `roles.breakGlass` of the organization */
  breakGlass: role.exactOptional(),
  /** Role that runs the init ceremony. @default - `roles.ceremony` of the organization */
  ceremony: role.exactOptional(),
  /** Role that reads one recovery share. `{holder}` stands for the holder's name. @default - `roles.shareHolder` of the organization */
  shareHolder: holderRole.exactOptional(),
});

/** What all environments of a project share. */
export const organizationSchema = z.strictObject({
  /** Value of the tag `owner`, for example `platform-team`. */
  owner: trimmedValue,
  /** OpenID Connect provider with which people log in to Vault. @default - people log in by IAM roles only */
  oidc: z
    .strictObject({
      /** URL of the issuer, without `/.well-known/openid-configuration`: `https://login.example.org`. */
      discoveryUrl: issuer,
      /** Pattern for the name of each persona's group at the provider. It contains both placeholders once. @default 'vault-{environment}-{persona}' */
      group: text(
        (name) =>
          ['{environment}', '{persona}'].every((part) => name.split(part).length === 2) &&
          /^[^\s{}]([^{}]*[^\s{}])?$/.test(name.replace('{environment}', 'x').replace('{persona}', 'x')),
        'a pattern for groups. Write {environment} and {persona} where their names belong.',
      ).default(defaultGroup),
    })
    .optional(),
  /** The project's repository at GitHub, whose jobs plan and apply. @default - pipelines log in by IAM roles only */
  github: z
    .strictObject({
      /** Numeric ID of the repository, which `gh api repos/OWNER/NAME --jq .id` prints. */
      repositoryId,
      /** Reusable workflow that plans pull requests: `OWNER/NAME/.github/workflows/plan.yml@refs/heads/main`. */
      planWorkflow,
    })
    .optional(),
  /** URL of the project's repository, for Argo CD. @default - none: each environment with `gitops` needs `gitops.repository` */
  repository: url.optional(),
  /**
   * URL at which people read docs/alerts.md. Each alert links to its section there.
   *
   * @default - none: each environment with monitoring needs `monitoring.alertsPage`
   */
  alertsPage: url.optional(),
  /** Issuers of the tokens of CI jobs. Set them for GitHub Enterprise or your own GitLab. @default - the defaults of its fields */
  issuers: z
    .strictObject({
      /** URL in the claim `iss` of GitHub Actions. @default 'https://token.actions.githubusercontent.com' */
      github: jobIssuer.default('https://token.actions.githubusercontent.com'),
      /** URL in the claim `iss` of GitLab CI. @default 'https://gitlab.com' */
      gitlab: jobIssuer.default('https://gitlab.com'),
    })
    .prefault({}),
  /** IAM roles of people, as path and name. `strongroom bootstrap` creates those that an account does not have. */
  roles: z
    .strictObject({
      /** Role that administers the cluster. @default 'platform/cluster-admin' */
      clusterAdmin: role.default('platform/cluster-admin'),
      /** Role for emergencies, and for deleting resources that hold data. @default 'platform/break-glass' */
      breakGlass: role.default('platform/break-glass'),
      /** Role that runs the init ceremony. @default 'recovery/ceremony' */
      ceremony: role.default('recovery/ceremony'),
      /** Role that reads one recovery share. `{holder}` stands for the holder's name. @default 'recovery/{holder}' */
      shareHolder: holderRole.default('recovery/{holder}'),
    })
    .prefault({}),
  /** Public ranges that Vault may call by HTTPS, for IAM, S3, identity providers and Azure. @default ['0.0.0.0/0'] */
  outboundCidrs: publicCidrs.default(['0.0.0.0/0']),
});

/** What a project writes about its organization. */
export type OrganizationInput = z.input<typeof organizationSchema>;
export type Organization = z.output<typeof organizationSchema>;
