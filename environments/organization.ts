import type { OrganizationInput } from 'strongroom';

/** What all environments share. */
export const organization = {
  /** Value of the tag `owner`. */
  owner: 'platform-team',
  /** Identity provider of people, and the name of each persona's group there. */
  oidc: { discoveryUrl: 'https://login.strongroom.example', group: 'vault-{environment}-{persona}' },
  github: {
    /** Number of this repository, which no other repository ever gets: `gh api repos/OWNER/NAME --jq .id`. */
    repositoryId: '700100200',
    /** Reusable workflow that plans pull requests. */
    planWorkflow: 'strongroom-example/platform/.github/workflows/plan.yml@refs/heads/main',
  },
  /** URL of this repository for Argo CD. */
  repository: 'https://git.strongroom.example/platform/strongroom.git',
  /** Where people read docs/alerts.md of this repository. Each alert links to its section there. */
  alertsPage: 'https://git.strongroom.example/platform/strongroom/blob/main/docs/alerts.md',
  /** Issuers of the tokens of CI jobs. */
  issuers: { github: 'https://token.actions.githubusercontent.com', gitlab: 'https://gitlab.com' },
  /** IAM roles of people, as path and name. `strongroom bootstrap` creates those that an account does not have. */
  roles: {
    clusterAdmin: 'platform/cluster-admin',
    breakGlass: 'platform/break-glass',
    ceremony: 'recovery/ceremony',
    shareHolder: 'recovery/{holder}',
  },
  /** Public addresses that Vault may call by HTTPS: IAM, S3, identity providers, Azure. They are not fixed; those of your firewall may be. */
  outboundCidrs: ['0.0.0.0/0'],
} satisfies OrganizationInput;
