import type { AuthKind } from '../kind';

export const radiusAuth: AuthKind = {
  type: 'radius',
  label: 'RADIUS',
  usedBy: 'People',
  roleFolders: ['users'],
  hasNestedNames: true,
  policiesField: 'policies',
  alias: 'directory member',
  reportedSetting: 'config',
};
