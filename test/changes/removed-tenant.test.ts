// Follows the steps of the refusal of a removed tenant, with Vault, Terraform and PostgreSQL.

import { spawnSync } from 'node:child_process';
import { emulatedAccount } from '../../bench/emulated-account';
import { fakeTerraform } from '../cli/fake-terraform';
import { runProgram } from '../cli/run-program';
import { testUnless } from '../conditions';
import { mountsWith } from '../policies/persona';
import { config, Folder, smallProject } from '../toolkit/review/check/small-project';
import { Lab } from './lab/lab';

const tenant = (host: string, ca: string) => `
    const s = require('strongroom');
    const { hours, days } = s.Duration;
    const db = new s.DatabaseEngine(this, 'db', { path: 'shop-db', maxTtl: hours(24) });
    const bootstrapPassword = new s.SecretSource(this, 'password', { description: 'First password', version: 1 });
    const address = { host: '${host}', ca: ${JSON.stringify(ca)}, database: 'postgres' };
    const main = new s.PostgresConnection(db, 'main', { ...address, username: 'shop_vault', bootstrapPassword });
    main.role('app', { statements: s.postgres.memberOf('app'), ttl: hours(1) }).grantCredentials(till);
    new s.TransitEngine(this, 'transit', { path: 'shop-transit' }).key('orders', { type: 'aes256-gcm96', rotation: days(30) }).grantEncrypt(till);
    const root = new s.PkiRoot(this, 'root', { path: 'shop-root', aiaAddress: 'http://pki.shop.internal', name: 'root', commonName: 'Root', ttl: days(3650) });
    new s.PkiIntermediate(this, 'pki', { path: 'shop-pki', root, generations: [{ name: 'a', commonName: 'Shop', ttl: days(730) }], default: 'a' });
    new s.AppRoleAuth(this, 'approle', { path: 'shop-approle' });
    new s.KubernetesLogin(till, { namespaces: ['shop'], serviceAccounts: ['till'] });
    new s.GroupPolicy(till, { group: 'developer' });
`;

const lacking = ['terraform', 'vault', 'pg_config'].find((name) => spawnSync(name, ['--version']).error);

/** Returns the output of a command that has succeeded. */
function succeeded({ status, stdout, stderr }: Awaited<ReturnType<typeof runProgram>>): string {
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout;
}

testUnless(
  lacking
    ? `${lacking} is not on PATH`
    : !process.env['STRONGROOM_PROVIDER_MIRROR'] && 'there is no mirror of providers',
)('a removed tenant leaves no lease, token or object, also after an interruption', async () => {
  const [folder, aws] = [new Folder(), await emulatedAccount('444455556666')];
  const lab = new Lab(`${folder.root}/lab`);
  try {
    await lab.start();
    await lab.withVault('tenant', async ({ vault }) => {
      const postgres = lab.databases.servers.get('PostgreSQL')!;
      await postgres.setPasswords(['shop_vault']);
      await vault.cover(
        mountsWith({
          shop: 'kv-v2',
          'shop-db': 'database',
          'shop-transit': 'transit',
          'shop-root': 'pki',
          'shop-pki': 'pki',
          'auth/shop-approle': 'approle',
        }),
      );
      await vault.call('POST', 'sys/auth/kubernetes', { type: 'kubernetes' });
      const lists = ['sys/policies/acl', 'auth/kubernetes/role', 'identity/group/name'];
      const contents = async () => [
        ...(await Promise.all(
          ['sys/mounts', 'sys/auth'].map(async (path) => Object.keys((await vault.call('GET', path))!)),
        )),
        ...(await Promise.all(lists.map(async (path) => (await vault.call('LIST', path))?.['keys']))),
      ];
      const before = await contents();

      const project = smallProject().replace(
        config,
        'key.grantRead(till);',
        `key.grantRead(till);${tenant(lab.at.host, lab.at.ca)}`,
      );
      const run = (as: 'ci-apply' | 'break-glass', command: string, more = {}) => {
        const variables = {
          ...{ ...aws.variables, CDKTF_OUTDIR: '', TF_VAR_password: lab.databases.password },
          ...{ VAULT_ADDR: vault.address, VAULT_TOKEN: vault.token(as), VAULT_CACERT: '', ...more },
        };
        return project.inside('.', () => runProgram(command.split(' '), variables, 'qa-tenant-shop\n', true));
      };
      succeeded(await run('ci-apply', 'check --write'));
      succeeded(await run('ci-apply', 'apply qa tenant-shop --yes'));
      const { username, password } = (await vault.call('GET', 'shop-db/creds/app'))!;
      await postgres.logIn({ username, password });
      const [own, foreign] = await Promise.all(
        [['till'], ['till', 'ci-plan']].map((policies) => vault.call('POST', 'auth/token/create-orphan', { policies })),
      );
      const deployed = await contents();

      project
        .replace(config, "tenants: ['shop']", 'tenants: []')
        .replace(config, 'tenants: { shop: Shop }', 'tenants: {}');
      const { stdout: refusal } = await run('ci-apply', 'check --write');
      const [destroy, approve, ...others] = [
        ...refusal.matchAll(/npx strongroom ((?:destroy|check --write --approve) .+)/g),
      ].map(([, one]) => one!);
      expect([destroy, others]).toEqual(['destroy qa tenant-shop', []]);

      expect((await run('ci-apply', destroy!)).stderr).toMatch(/Your token cannot delete sys\/.* as break-glass/);
      expect(await contents()).toEqual(deployed);

      // It also works after the stack `vault` has dropped the rules for these mounts.
      await vault.cover([]);
      fakeTerraform(folder.root, { state: ['Error: interrupted', 1] });
      const interrupted = await run('break-glass', destroy!, { PATH: `${folder.root}:${process.env['PATH']}` });
      expect(interrupted).toMatchObject({
        status: 1,
        stderr: expect.stringContaining("connection 'main' of 'shop-db'"),
      });
      await expect(postgres.logIn({ username, password })).rejects.toThrow('authentication failed');
      const accessors = (await vault.call('LIST', 'auth/token/accessors'))!['keys'];
      expect([own, foreign].map((token) => accessors.includes(token!['accessor']))).toEqual([false, true]);

      expect(succeeded(await run('break-glass', destroy!))).toContain(approve!);
      expect(await contents()).toEqual(before);
      expect((await run('break-glass', destroy!)).stdout).toContain('is not deployed');
      succeeded(await run('ci-apply', approve!));
      expect(project.read('addresses.json')).not.toContain('tenant-shop');
    });
  } finally {
    await Promise.all([lab.stop(), aws.stop()]);
  }
});
