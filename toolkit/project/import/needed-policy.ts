import { denial, type VaultContents } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { PolicyDocument } from '../../../constructs/vault/acl/policy-document';
import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { authKinds } from '../../../constructs/vault/internal/kinds/index';
import type { Io } from '../../io';
import { authRules, commonRules } from '../../review/live/least-policy';
import { printable } from '../../text';
import { engineRules } from './read-engine';

const heading = 'For strongroom import of';

/** Whether a policy was printed by {@link refuseWeakToken}. It names the chosen mounts, but does not belong to the tenant. */
export const isForImport = (text: string): boolean => text.startsWith(`# ${heading} `);

/**
 * Stops the import if Vault denied a request, because the tenant could lack objects. It first prints the policy that the token needs.
 * That is the only text on standard output, so it can be redirected into a file.
 *
 * @param paths The chosen mounts.
 * @throws UserError that names the denied paths.
 */
export function refuseWeakToken(io: Io, vault: VaultContents, paths: readonly string[], withSecrets: boolean): void {
  const denied = vault.unreadable.filter(({ reason }) => reason === denial).map(({ path }) => path);
  if (denied.length === 0) return;
  io.print(neededPolicy(vault, paths, withSecrets));
  const named = `${denied.slice(0, 3).join(', ')}${denied.length > 3 ? ` and ${denied.length - 3} more` : ''}`;
  const place = vault.namespace && ` in the namespace ${vault.namespace}`;
  throw new UserError(
    `The token cannot read ${printable(named)} (permission denied), so nothing was written. ` +
      `Create the printed policy${place}, and run this again with a token that has only that policy.`,
  );
}

function neededPolicy(vault: VaultContents, paths: readonly string[], withSecrets: boolean): string {
  const isUnread = (table: string) => vault.unreadable.some(({ path }) => path === table);
  const engines = paths.filter((path) => !path.startsWith('auth/'));
  const ofAuths = paths.filter((path) => path.startsWith('auth/')).map((path) => path.split('/').length - 1);
  const depth = Math.max(2, ...ofAuths);
  const mountAt = (path: string) => vault.mounts.find((mount) => mount.path === path);
  const policy = new PolicyDocument();
  const rules = [
    ...commonRules,
    ...(isUnread('sys/auth') ? anyAuthRules(depth) : vault.auths.flatMap(authRules)),
    ...engines.flatMap((path) => engineRules(path, mountAt(path), withSecrets)),
  ];
  for (const rule of rules) policy.add(rule);
  const comments = [
    `${heading} ${printable(paths.join(', '))}. It allows no write.`,
    ...(isUnread('sys/mounts') && engines.length > 0
      ? [
          'The token cannot read sys/mounts, so each engine has the rules for every type.',
          'Delete the rules of an engine that is KV version 1: there, they would match secrets.',
        ]
      : []),
    ...(isUnread('sys/auth')
      ? [
          `The token cannot read sys/auth, so wildcards stand for auth methods with up to ${depth} path segments.`,
          'If Vault has one with more, the next run prints a policy that covers it.',
        ]
      : []),
  ];
  // One line for each rule keeps the policy short enough for a terminal.
  const hcl = policy.toHcl().replace(/\{\n +(.*)\n\}\n/g, '{ $1 }');
  return [...comments.map((line) => `# ${line}`), hcl].join('\n');
}

/** Returns rules for auth methods of every type, at any path of up to `depth` segments. `auth/*` would expose the role IDs of AppRole. */
function anyAuthRules(depth: number): readonly PolicyRule[] {
  const paths = Array.from({ length: depth }, (_, index) => `${'+/'.repeat(index)}+`);
  const rules = paths.flatMap((path) => authKinds.flatMap(({ type }) => authRules({ path, type })));
  // These rules overlap, and Vault applies only one rule to a request. So each has both capabilities.
  return rules.map(({ path }) => ({ path, capabilities: ['read', 'list'] }));
}
