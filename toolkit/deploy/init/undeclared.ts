import { loginsOf } from '../../../checks/access/logins';
import { mountsOf } from '../../../checks/access/mounts';
import { policiesOf } from '../../../checks/access/principals';
import { builtInPolicies } from '../../../constructs/compliance/declared';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { VaultClient } from '../../clients/vault';
import { lookUpAccessor } from '../../operate/root/root-token';
import { printable } from '../../text';

/** Folders in which auth methods keep what can log in. */
const kinds = ['role', 'users', 'groups', 'certs', 'map/teams', 'map/users'];

/**
 * Everything in a new Vault that lets someone in, and that its stack does not declare. Someone may have added it while a root token was valid:
 * the end of that token does not end it.
 *
 * @param token A root token.
 */
export async function undeclared(
  vault: VaultClient,
  token: string,
  stack: SynthesizedStack,
): Promise<readonly string[]> {
  const list = async (path: string): Promise<readonly string[]> => {
    const { status, body } = await vault.call('GET', `${path}?list=true`, { token });
    return status === 200 ? body.data.keys : [];
  };
  const policies = [...policiesOf([stack]).keys(), ...builtInPolicies];
  const groups = stack.resources('vault_identity_group').map(({ config }) => config['name']);
  const declared = new Set([
    ...[...mountsOf([stack]), ...loginsOf([stack])].map((one) => ('path' in one ? one.path : one.at)),
    ...policies.map((name) => `sys/policies/acl/${name}`),
    ...groups.map((name) => `identity/group/name/${name}`),
  ]);

  const { data: methods } = await vault.expect('GET', 'sys/auth', { token });
  const mounts = Object.keys(methods).map((path) => `auth/${path.replace(/\/$/, '')}`);
  const folders = [
    'sys/policies/acl',
    'identity/group/name',
    ...mounts.flatMap((mount) =>
      mount === 'auth/token' ? [`${mount}/roles`] : kinds.map((kind) => `${mount}/${kind}`),
    ),
  ];
  const found = await Promise.all(
    folders.map(async (folder) => (await list(folder)).map((name) => `${folder}/${name}`)),
  );
  return [
    ...[...mounts, ...found.flat()].filter((path) => !declared.has(path)),
    ...(await orphans(vault, token, await list('auth/token/accessors'))),
  ].map(printable);
}

/** Tokens that were created without a login, and that do not end with the root token. */
async function orphans(vault: VaultClient, token: string, accessors: readonly string[]): Promise<readonly string[]> {
  const tokens = await Promise.all(accessors.map((accessor) => lookUpAccessor(vault, accessor, token)));
  return tokens
    .filter((one) => one?.orphan && one.path.startsWith('auth/token/') && !one.policies.includes('root'))
    .map((one) => `the token with the accessor ${one!.accessor}`);
}
