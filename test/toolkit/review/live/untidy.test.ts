import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AccessReport } from '../../../../checks/access/report';
import { Acl } from '../../../../constructs/vault/acl/acl';
import { parse } from '../../../../constructs/vault/acl/parse';
import { useBrowser, withoutBrowser } from '../../../checks/access/page/browser';
import { runProgram } from '../../../cli/run-program';
import { testUnless } from '../../../conditions';
import { withoutVault } from '../../../servers/dev-vault';
import { untidyPaths } from '../../../servers/untidy/policies';
import { ldapUsers, startUntidyVault } from '../../../servers/untidy/vault';
import { expectAsVault, principalOf, type Vault } from './as-vault';

// The tests share one Vault, and each builds on the one before.
const test = testUnless(withoutVault);
const [folder, startedIn] = [mkdtempSync(join(tmpdir(), 'strongroom-live-')), process.cwd()];
let vault: Vault;
beforeAll(async () => {
  if (!withoutVault) vault = await startUntidyVault();
  process.chdir(folder);
});
afterAll(async () => {
  process.chdir(startedIn);
  rmSync(folder, { recursive: true });
  await vault?.stop();
});

const post = (path: string, body: object = {}) => vault.root.expect('POST', path, { body, seconds: 60 });
const live = (args: readonly string[], token = vault.variables.VAULT_TOKEN) =>
  runProgram(['access', '--live', ...args], { ...vault.variables, VAULT_TOKEN: token });
const report = async (token?: string): Promise<AccessReport> => JSON.parse((await live(['--json'], token)).stdout)[0];
const tokenWith = async (name: string, policy: string): Promise<string> => {
  await post(`sys/policies/acl/${name}`, { policy });
  return (await post('auth/token/create', { policies: [name], no_default_policy: true })).auth.client_token;
};

test('before anyone has logged in, it names the roles and users that will read a secret', async () => {
  const { status, stdout } = await live(['--path', 'shop/catalog/db']);
  const [readers = '', others] = stdout.split('Could get access:');
  expect(status).toBe(0);
  expect(readers).toContain('shop/data/catalog/db in 127.0.0.1:');
  expect([...new Set(readers.match(/auth\/[\w/-]+/g))].sort()).toEqual([
    'auth/approle/role/shop-deploy',
    'auth/ci/role/deploy',
    'auth/k8s/prod/role/any-pod',
    'auth/ldap',
    'auth/ldap/groups/developers',
    'auth/userpass/users/alice',
    'auth/userpass/users/carol',
  ]);
  expect(others).toContain('group ops can write policies');
  expect(others).toContain('entity bob can set the password of a user');
  expect((await live(['--path', 'secret/data/people/zoe/notes'])).stdout).toContain(
    "can read it if identity.entity.name is 'zoe'",
  );
});

test('for every identity that can log in, the answers equal those of sys/capabilities', async () => {
  const tokens = [];
  for (const identity of vault.identities) tokens.push({ ...identity, ...(await identity.logIn()) });
  const all = await report();
  expect(tokens).toHaveLength(17);
  for (const { name, at, token, entityId } of tokens) {
    // Vault does not store who is in a group of the directory.
    const groups = (ldapUsers[name.replace('ldap ', '')] ?? []).map(
      (group) => `auth/ldap/groups/${group.toLowerCase()}`,
    );
    const ofGroups = all.principals.filter(({ logins }) => logins.some((login) => groups.includes(login.at)));
    await expectAsVault(vault, all, token, [await principalOf(vault, all, at, entityId), ...ofGroups]);
  }
});

test('--path names the groups through which a reader gets the policy', async () => {
  const below = async (path: string, reader: string) => {
    const { stdout } = await live(['--path', path]);
    return new RegExp(`^  ${reader}, through .*\\n((?:    .*\\n)*)`, 'm').exec(stdout)![1]!.match(/\S.*/g);
  };
  const alice = 'entity Alice at auth/userpass/users/alice';
  expect(await below('shop/catalog/db', alice)).toEqual(['gets shop-developers from group "Shop Team"']);
  expect(await below('secret/people/Alice/notes', alice)).toEqual([
    'gets personal from the entity itself',
    'gets personal from group "staff", which contains its group "Shop Team" through "engineering"',
  ]);
  expect(await below('secret/wiki', 'group ops')).toEqual([
    'gets everyone from auth/ldap',
    'gets everyone from group "staff", which contains its external group "ops" ("Ops" at auth/ldap) through "engineering"',
  ]);
  expect(await below('shop/checkout/stripe', 'shop-checkout')).toBeNull();

  const [{ readers, users }] = JSON.parse((await live(['--path', 'secret/wiki', '--json'])).stdout);
  expect(readers).toContain('entity bob, through "secret/data/wiki" of policy everyone; auth/userpass/users/bob');
  const bob = users.find(({ principal }: { principal: string }) => principal === 'entity bob');
  const origin = { policy: 'everyone', kind: 'group', name: 'staff', memberOf: 'staff', through: [] };
  expect(bob.logins[0].origins).toContainEqual(origin);
});

test('a disabled entity is nobody, as for Vault', async () => {
  const login = await vault.root.call('POST', 'auth/userpass/login/dave', {
    body: { password: vault.password },
    seconds: 60,
  });
  expect(login.status).toBe(403);
  const { principals, live: facts } = await report();
  expect(principals.flatMap(({ logins }) => logins).filter(({ at }) => at.endsWith('/dave'))).toEqual([]);
  expect(facts!.disabled).toEqual(['dave']);
});

test('the table, the escalations and the findings of the lint are printed, and no role ID', async () => {
  const { stdout } = await live([]);
  expect(stdout).toMatch(/^ +\d+ {2}entity Alice at auth\/ldap +auth\/ldap$/m);
  expect(stdout).toContain('group ops can write policies');
  expect(stdout).toContain('legacy:3: inner-star "legacy/*/db"');
  expect(stdout).toContain('everyone:4: kv-without-data "shop/wiki"');
  expect(stdout).toMatch(/gone: missing-policy\s+Named by entity bob/);
  expect(stdout).not.toContain('not complete');
  const { role_id: id } = (await vault.root.expect('GET', 'auth/approle/role/backup/role-id', { seconds: 60 })).data;
  const { entityId } = await vault.identities.find(({ at }) => at.endsWith('/backup'))!.logIn();
  await post(`identity/entity/id/${entityId}`, { policies: ['unused'] });
  const json = (await live(['--json'])).stdout;
  expect(json).toContain('(backup)');
  expect(json).not.toContain(id);
});

test('the printed policy is enough and needs all its rules, and the audit log shows no write and no read of a value', async () => {
  const { stdout: policy } = await live(['--policy']);
  const token = await tokenWith('reader', policy);
  const log = join(vault.folder, 'audit.log');
  const byRoot = await report();
  await post('sys/audit/file', { type: 'file', options: { file_path: log } });
  expect(await report(token)).toEqual(byRoot);
  const entries = readFileSync(log, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  await vault.root.expect('DELETE', 'sys/audit/file', { seconds: 60 });
  expect(byRoot.live!.complete).toBe(true);
  const requests = entries
    .filter(({ type, request }) => type === 'request' && !request.path.startsWith('sys/audit'))
    .map(({ request }) => request);
  expect(new Set(requests.map(({ operation }) => operation))).toEqual(new Set(['read', 'list']));
  expect(
    requests.filter(
      ({ path }) =>
        !/^(sys\/(auth|mounts|policies\/acl\/.*)$|auth\/|identity\/)/.test(path) || /(role|secret)-id/.test(path),
    ),
  ).toEqual([]);
  const acl = new Acl([{ name: 'reader', rules: parse(policy).rules }]);
  expect(new Set(requests.map(({ path, operation }) => acl.decide({ path, op: operation }).by)).size).toBe(
    acl.rules.length,
  );
  const secret = [...untidyPaths.filter((path) => !/^(sys|auth)\//.test(path)), 'auth/approle/role/backup/role-id'];
  expect(new Set(Object.values(await vault.capabilities(token, secret)).flat())).toEqual(new Set(['deny']));
});

test('what it may not read is named, and no form of the answer is called complete', async () => {
  const denied = ['auth/ldap/groups', 'sys/policies/acl/legacy'].map(
    (path) => `path "${path}" { capabilities = ["deny"] }`,
  );
  const token = await tokenWith('half', [(await live(['--policy'])).stdout, ...denied].join('\n'));
  const unreadable = ['auth/ldap/groups/', 'sys/policies/acl/legacy'].map((path) => ({
    path,
    reason: 'permission denied',
  }));
  for (const args of [[], ['--path', 'legacy/ftp'], ['--html']]) {
    const { status, stdout } = await live(args, token);
    expect(status).toBe(3);
    expect(stdout).toContain(
      'This answer is not complete. Could not read:\n  auth/ldap/groups/: permission denied\n  sys/policies/acl/legacy: permission denied',
    );
    expect(stdout).not.toContain('legacy: missing-policy');
  }
  expect((await report(token)).live).toMatchObject({ complete: false, unreadable });
  expect(JSON.parse((await live(['--path', 'legacy/ftp', '--json'], token)).stdout)).toMatchObject([
    { complete: false, unreadable },
  ]);
  expect(await live([], 'hvs.expired')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('refuses the token'),
  });
});

describe('in a browser', () => {
  const open = useBrowser();
  const test = testUnless(withoutVault || withoutBrowser);
  const page = (fragment?: string) => open(readFileSync(join(folder, '.strongroom/access.html'), 'utf8'), fragment);

  test('every view of the page says that it is not complete', async () => {
    for (const fragment of ['', '#who=entity+bob', '#secret=legacy/ftp']) {
      const text = await (await page(fragment)).locator('main').innerText();
      expect(text).toMatch(/This report is not complete.*sys\/policies\/acl\/legacy: permission denied/s);
    }
  });

  test('the page shows findings, and who reaches a secret that no policy names', async () => {
    await live(['--html']);
    const shown = await page();
    expect(await shown.locator('main').innerText()).toMatch(
      /^Who reaches.*group ops.*inner-star in policy legacy, line 3/s,
    );
    await shown.getByRole('searchbox').fill('secret/people/Alice/notes');
    await shown.getByText('Who reaches secret/people/Alice/notes?').click();
    await shown.getByText('Can use it').waitFor();
    expect(await shown.locator('.row .end a').allInnerTexts()).toEqual([
      'entity Alice at auth/ldap',
      'entity Alice at auth/userpass/users/alice',
      'root',
    ]);
    await shown.locator('.row .end a').nth(1).click();
    await shown.getByText('logs in with').waitFor();
    expect(await shown.locator('main').innerText()).toMatch(/Password.*secret\/desks\/d7.*shop\/checkout\/\*\s+deny/s);
  });
});

test('unusual roles and values are judged as Vault does', async () => {
  const { password } = vault;
  const logIn = (user: string) =>
    vault.root.call('POST', `auth/userpass/login/${user}`, { body: { password }, seconds: 60 });
  const users = {
    desk: { token_policies: 'personal', alias_metadata: { desk: 'd9' } },
    explicit: { token_policies: 'default,unused', token_no_default_policy: true },
    star: { token_policies: 'personal,unused' },
    boss: { token_policies: 'root' },
  };
  for (const [user, data] of Object.entries(users)) await post(`auth/userpass/users/${user}`, { password, ...data });
  await post('auth/token/roles/loose', { disallowed_policies: 'operators', orphan: true });
  const before = await report();
  const { auth: star } = (await logIn('star')).body;
  await post(`identity/entity/id/${star.entity_id}`, { metadata: { team: '*' } });
  const tokens = { star, desk: (await logIn('desk')).body.auth, explicit: (await logIn('explicit')).body.auth };
  const all = await report();
  for (const [user, { client_token: token, entity_id: id }] of Object.entries(tokens)) {
    await expectAsVault(vault, all, token, [await principalOf(vault, all, `auth/userpass/users/${user}`, id)]);
  }
  const desk = (await principalOf(vault, before, 'auth/userpass/users/desk')).access.map(({ path }) => path);
  expect(desk).toContain('secret/data/desks/d9');
  expect(await vault.capabilities(tokens.desk.client_token, ['secret/data/desks/d9'])).toEqual({
    'secret/data/desks/d9': ['read'],
  });

  expect((await logIn('boss')).status).toBe(400);
  expect(all.principals.find(({ name }) => name === 'root')!.logins).toEqual([]);
  expect(all.live!.findings.map(({ lint }) => lint)).toEqual(expect.arrayContaining(['root', 'template-wildcard']));

  // A token role that only disallows policies hands out all others.
  const maker = await tokenWith('loose', 'path "auth/token/create/loose" { capabilities = ["update"] }');
  const made = await vault.root.expect('POST', 'auth/token/create/loose', {
    token: maker,
    body: { policies: ['helpdesk'] },
    seconds: 60,
  });
  const asking = (policy: string) =>
    all.principals.filter(({ logins }) => logins.some(({ bound }) => bound.includes(`asks for the policy ${policy}`)));
  await expectAsVault(vault, all, made.auth.client_token, asking('helpdesk'));
  expect(asking('operators')).toEqual([]);
});

test('under a rate limit, the answer is the same', async () => {
  const unlimited = await report();
  await post('sys/quotas/rate-limit/tight', { path: 'identity/', rate: 10, interval: '1s' });
  await post('sys/quotas/config', { enable_rate_limit_response_headers: true });
  expect(await report()).toEqual(unlimited);
});
