import { decidingAt } from '../../../../checks/access/live/deciding';
import { type AccessReport, exampleOf, type PrincipalReport } from '../../../../checks/access/report';
import { Acl } from '../../../../constructs/vault/acl/acl';
import type { PolicyRule } from '../../../../constructs/vault/acl/rule';
import { untidyPaths } from '../../../servers/untidy/policies';
import type { startUntidyVault } from '../../../servers/untidy/vault';

export type Vault = Awaited<ReturnType<typeof startUntidyVault>>;

/** The principal of a token: that of its entity at this role, or else that of the role. */
export async function principalOf(
  vault: Vault,
  { principals }: AccessReport,
  at: string,
  entityId = '',
): Promise<PrincipalReport> {
  const { name } = entityId
    ? (await vault.root.expect('GET', `identity/entity/id/${entityId}`, { seconds: 60 })).data
    : { name: '' };
  const having = (entity: string | undefined) =>
    principals.filter(({ logins }) =>
      logins.some(
        (one) =>
          one.at === at && one.entity?.split(' ')[0] === entity && !one.group && !/asks for/.test(String(one.bound)),
      ),
    );
  const found = having(name).length > 0 ? having(name) : having(undefined);
  expect(found.map((one) => one.name)).toHaveLength(1);
  return found[0]!;
}

/** Compares on chosen paths, and on an example of every rule that anyone has. */
export async function expectAsVault(
  vault: Vault,
  all: AccessReport,
  token: string,
  principals: readonly PrincipalReport[],
): Promise<void> {
  const rules = all.principals
    .flatMap(({ access }) => access.map(({ path }) => path))
    .filter((path) => !path.includes('{{'));
  const paths = [...new Set([...untidyPaths, ...rules.map(exampleOf), ...rules.map((path) => `${exampleOf(path)}/`)])];
  const [first, ...others] = principals as [PrincipalReport, ...PrincipalReport[]];
  const ofDefault = all.principals.filter(({ name }) => name === 'default');
  // Someone in several groups has the rules of all of them.
  const merged = new Acl(
    [...principals, ...ofDefault].map(({ name, access }) => ({
      name,
      rules: access as readonly object[] as PolicyRule[],
    })),
  );
  const answer = (path: string) => {
    const found = others.length > 0 ? merged.capabilities(path) : (decidingAt(path, all)(first)?.capabilities ?? []);
    return found.length > 0 ? [...found].sort() : ['deny'];
  };
  expect([first.name, Object.fromEntries(paths.map((path) => [path, answer(path)]))]).toEqual([
    first.name,
    await vault.capabilities(token, paths),
  ]);
}
