// The cautious assumptions for a type without a description, and for what a description leaves out.
import type { AuthKind, EngineKind, EngineRules } from './kind';
import { readsFolders, write, writesFolders } from './paths';
import { attachPolicies, replaceIdentityProvider } from './roles';

export type CompleteEngineKind = EngineKind & Required<Pick<EngineKind, 'escalations' | 'rules'>>;
export type CompleteAuthKind = AuthKind & Required<Pick<AuthKind, 'escalations' | 'settings' | 'policiesField'>>;

export function withEngineDefaults(kind: EngineKind): CompleteEngineKind {
  const described = Object.values(kind.resources ?? {}).flatMap(({ path, name }) => (path && name ? path : []));
  const roleFolders = [...new Set(['role', 'roles', 'static-roles', ...described])];
  const rules: EngineRules = {
    read: { ...readsFolders('config', 'keys', ...roleFolders), config: ['read', 'list'] },
    write: {
      ...writesFolders(...roleFolders),
      config: ['create', 'update'],
      'config/+': ['create', 'update'],
      'keys/+': ['create', 'update'],
      'rotate-root/+': ['update'],
    },
    repair: { 'config/+': ['delete'], 'keys/+': ['delete'], 'rotate-role/+': ['update'] },
  };
  const configuration = write('config', 'config/+', ...roleFolders.map((folder) => `${folder}/+`));
  return {
    rules,
    escalations: { 'configure a secrets engine, and so decide what it gives access to': configuration },
    ...kind,
  };
}

export function withAuthDefaults(kind: AuthKind): CompleteAuthKind {
  const { settings = ['config'], roleFolders } = kind;
  const escalations = {
    [attachPolicies]: write(...roleFolders.map((folder) => `${folder}/+`)),
    [replaceIdentityProvider]: write(...settings),
  };
  return { settings, escalations, policiesField: 'token_policies', ...kind };
}

/** A plugin can keep its roles in any of the usual folders. */
export function unknownAuthKind(type: string): AuthKind {
  return {
    type,
    roleFolders: ['role', 'roles', 'users', 'groups', 'certs', 'map/teams', 'map/users'],
    settings: ['config', 'config/+'],
  };
}
