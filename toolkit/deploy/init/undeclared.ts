import { declaredObjects } from '../../../checks/access/declared-objects';
import { compare } from '../../../checks/comparison/compare';
import { apiPath, listLogins, listNamed } from '../../../checks/comparison/list-objects';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { VaultClient } from '../../clients/vault';
import { lookUpAccessor } from '../../operate/root/root-token';
import { printable } from '../../text';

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
  const { data: methods } = await vault.expect('GET', 'sys/auth', { token });
  const found = await Promise.all([listLogins(list, methods), listNamed(list, 'policy'), listNamed(list, 'group')]);
  return [
    ...compare(found.flat(), declaredObjects([stack])).undeclared.map(apiPath),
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
