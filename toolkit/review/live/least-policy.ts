import type { LiveMount } from '../../../checks/access/live/contents';
import { PolicyDocument } from '../../../constructs/vault/acl/policy-document';
import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { authKind, isDescribedAuthType } from '../../../constructs/vault/internal/kinds/lookup';
import type { LiveVault } from './connection';
import { childrenOf, readMounts } from './read-vault';
import { Reader } from './reader';

export interface LeastPolicy {
  readonly hcl: string;
  /** Paths that the token may not read. If there are any, the policy is not complete. */
  readonly unknown: readonly string[];
}

/** Returns the smallest policy that `readVault` needs for this Vault. It is not complete if the token cannot read the `unknown` paths. */
export async function leastPolicy(top: LiveVault): Promise<LeastPolicy> {
  const policy = new PolicyDocument();
  const unknown: string[] = [];
  const namespaces = [top];
  for (const live of namespaces) {
    const prefix = live.vault.namespace.slice(top.vault.namespace.length);
    const reader = new Reader(live.vault, live.pace);
    const auths = await readMounts(reader, 'sys/auth');
    for (const rule of [...commonRules, ...auths.flatMap(authRules)]) policy.add({ ...rule, path: prefix + rule.path });
    if (live.hasNamespaces) policy.allow(`${prefix}sys/namespaces`, 'list');
    namespaces.push(...(await childrenOf(live, reader)));
    unknown.push(...reader.unreadable.map(({ path }) => prefix + path));
  }
  return { hcl: policy.toHcl(), unknown };
}

/** Returns the rules that `Reader.each` needs for a folder. @param names `*` if the names in the folder can have slashes. */
export function folderRules(folder: string, names: '+' | '*'): readonly PolicyRule[] {
  return [
    { path: folder, capabilities: ['list'] },
    { path: `${folder}/${names}`, capabilities: ['read'] },
  ];
}

/** The rules that `readVault` needs in every namespace, apart from those for its auth methods. */
export const commonRules: readonly PolicyRule[] = [
  { path: 'sys/mounts', capabilities: ['read'] },
  { path: 'sys/auth', capabilities: ['read'] },
  ...folderRules('sys/policies/acl', '*'),
  ...folderRules('identity/entity/id', '+'),
  ...folderRules('identity/group/id', '+'),
];

/** Returns the rules that `readVault` needs for one auth method. */
export function authRules({ path, type }: Pick<LiveMount, 'path' | 'type'>): readonly PolicyRule[] {
  if (!isDescribedAuthType(type)) return [];
  const { roleFolders, reportedSetting: config, hasNestedNames } = authKind(type);
  // Names from a directory can have slashes. Below an AppRole, `*` would match its role ID too.
  const names = hasNestedNames ? '*' : '+';
  const rules = roleFolders.flatMap((folder) => folderRules(`auth/${path}/${folder}`, names));
  return config ? [...rules, { path: `auth/${path}/${config}`, capabilities: ['read'] }] : rules;
}
