import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { checkStacks } from '../../../../checks/guardrails/check';
import { Principal, SshEngine } from '../../../../index';
import { testUnless } from '../../../conditions';
import { startDevVault, withoutVault } from '../../../servers/dev-vault';
import { startSshd, withoutSshd } from '../../../servers/sshd';
import { synthesizeShop } from '../../../stacks/small-project';

const { username } = userInfo();
const mirror = process.env['STRONGROOM_PROVIDER_MIRROR'];

const { stacks } = synthesizeShop((shop) => {
  const ssh = new SshEngine(shop, 'ssh', { path: 'shop/ssh' });
  ssh.role('mine', { users: [username] }).grantSign(new Principal(shop, 'me'));
  ssh.role('theirs', { users: ['someone-else'] }).grantSign(new Principal(shop, 'them'));
});
const [platform, tenant] = ['vault', 'tenant-shop'].map((name) => stacks.find(({ part }) => part === name)!);

test('a tenant with an SSH engine passes the guardrails', () => {
  expect(checkStacks([tenant!]).findings).toEqual([]);
});

testUnless(withoutSshd || withoutVault || (!mirror && 'there is no mirror of providers'))(
  "sshd accepts a certificate of the engine that CI has applied, and refuses another user's",
  async () => {
    const vault = await startDevVault();
    let sshd: Awaited<ReturnType<typeof startSshd>> | undefined;
    try {
      const { config } = platform!.resources('vault_policy').find(({ config }) => config['name'] === 'ci-apply')!;
      await vault.root.expect('PUT', 'sys/policies/acl/ci-apply', { body: { policy: config['policy'] } });
      const { auth } = await vault.root.expect('POST', 'auth/token/create', { body: { policies: ['ci-apply'] } });
      const env = {
        PATH: process.env['PATH'],
        HOME: vault.folder,
        CHECKPOINT_DISABLE: '1',
        ...vault.variables,
        VAULT_TOKEN: auth.client_token,
      };
      writeFileSync(join(vault.folder, 'main.tf.json'), JSON.stringify({ resource: tenant!.json['resource'] }));
      for (const args of [
        ['init', `-plugin-dir=${mirror}`],
        ['apply', '-auto-approve'],
      ])
        execFileSync('terraform', args, { cwd: vault.folder, env, stdio: 'pipe' });
      expect(readFileSync(join(vault.folder, 'terraform.tfstate'), 'utf8').includes('PRIVATE KEY')).toBe(false);

      sshd = await startSshd(vault.folder, await (await fetch(`${vault.root.address}/v1/shop/ssh/public_key`)).text());
      const sign = async (policy: string, role: string, more = {}) =>
        (await vault.holding(policy)).call('POST', `shop/ssh/sign/${role}`, {
          body: { public_key: sshd!.clientPublicKey, ...more },
        });
      expect(sshd.logIn((await sign('me', 'mine')).body.data.signed_key)).toMatchObject({
        status: 0,
        stdout: `${username}\n`,
      });
      expect(sshd.logIn((await sign('them', 'theirs')).body.data.signed_key)).toMatchObject({
        status: 255,
        stderr: expect.stringContaining('Permission denied'),
      });

      for (const policy of ['them', 'ci-apply']) expect((await sign(policy, 'mine')).status).toBe(403);
      // A certificate without principals would be for every account.
      for (const valid_principals of ['', ',', ' ']) {
        const input = (await sign('them', 'theirs', { valid_principals })).body.data.signed_key;
        expect(execFileSync('ssh-keygen', ['-Lf', '-'], { input, encoding: 'utf8' })).toMatch(
          /Principals:\s+someone-else\s+Critical/,
        );
      }
      const wider = [
        { valid_principals: username },
        { ttl: '31m' },
        { cert_type: 'host' },
        { key_id: 'me' },
        { extensions: { 'permit-port-forwarding': '' } },
      ];
      for (const more of wider) expect([more, (await sign('them', 'theirs', more)).status]).toEqual([more, 400]);
    } finally {
      await sshd?.stop();
      await vault.stop();
    }
  },
);
