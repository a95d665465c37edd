import type { TenantProps } from '../../../config/tenant';

/** What an ordinary environment tells a tenant. */
export const staging: TenantProps = {
  environment: 'staging',
  production: false,
  stages: ['staging'],
  account: '111122223333',
  cluster: 'strongroom-staging',
  region: 'ap-southeast-1',
  databases: {},
  issuers: { github: 'https://token.actions.githubusercontent.com', gitlab: 'https://gitlab.com' },
};
