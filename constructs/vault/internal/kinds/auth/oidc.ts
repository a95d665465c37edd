import type { AuthKind } from '../kind';

/** The same plugin as `jwt`, which lists the resources of both. */
export const oidcAuth: AuthKind = {
  type: 'oidc',
  isLocal: true,
  label: 'Single sign-on',
  usedBy: 'People',
  roleFolders: ['role'],
  reportedSetting: 'config',
  alias: 'claim',
};
