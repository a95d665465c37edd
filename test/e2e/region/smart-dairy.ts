import type { ListrTask } from 'listr2';
import { isRefused, issue } from '../issued';
import { isNobody } from '../kubernetes-logins';
import type { Results } from '../results';
import type { Logins } from './logins';
import type { RegionRun } from './region-run';

const HOUR = 3600;

/** The applications of Smart Dairy, as they log in themselves. */
export function smartDairy(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  const milkTracker = () => logins.kubernetes('smart-dairy/k8s', 'milk-tracker');
  return [
    results.check(
      'Smart Dairy: milk-tracker reads its own secrets of production, and those of no one else',
      async () => {
        const session = await milkTracker();
        await session.read('smart-dairy/kv/data/apps/milk-tracker/prod/api-keys');
        for (const path of [
          'milk-tracker/staging/api-keys',
          'milk-tracker/dev/api-keys',
          'payment-service/prod/database',
        ]) {
          await session.isRefused('GET', `smart-dairy/kv/data/apps/${path}`);
        }
        return undefined;
      },
    ),
    results.check(
      'Smart Dairy: milk-tracker sees the names of what is shared, and reads SMS and e-mail only',
      async () => {
        const session = await milkTracker();
        const { keys } = (await session.expect('LIST', 'smart-dairy/kv/metadata/shared')).data;
        for (const name of ['sms-provider', 'email-provider'])
          await session.read(`smart-dairy/kv/data/shared/prod/${name}`);
        for (const name of ['maps', 'google-oauth'])
          await session.isRefused('GET', `smart-dairy/kv/data/shared/prod/${name}`);
        return keys.join(', ');
      },
    ),
    results.check('Smart Dairy: another namespace, account or audience does not log in as milk-tracker', async () => {
      for (const other of [
        { namespace: 'default' },
        { account: 'payment-service' },
        { audience: 'https://kubernetes.default.svc' },
      ]) {
        const login = logins.kubernetes('smart-dairy/k8s', 'milk-tracker', other);
        await isNobody(login, Object.values(other).join());
      }
      return undefined;
    }),
    results.check('Smart Dairy: tokens of workloads live an hour, and four at most', async () => {
      const session = await milkTracker();
      const { creation_ttl } = await session.read('auth/token/lookup-self');
      const { auth } = await session.expect('POST', 'auth/token/renew-self', { body: { increment: '100h' } });
      if (creation_ttl !== HOUR || auth.lease_duration > 4 * HOUR) {
        throw new Error(`it lives ${creation_ttl} s, and ${auth.lease_duration} s when renewed`);
      }
      return undefined;
    }),
    results.check('Smart Dairy: the rotator changes the password of a user that stays, and reads none', async () => {
      const { postgres } = run.databases;
      const payment = () => logins.kubernetes('smart-dairy/k8s', 'payment-service');
      const path = 'smart-dairy/db/static-creds/payment-service-static';
      const before = await issue(run, await payment(), path);
      await postgres.as(before, 'payment_service_prod', 'SELECT 1;');
      const rotator = await logins.kubernetes('smart-dairy/k8s', 'secret-rotator');
      await rotator.write('smart-dairy/db/rotate-role/payment-service-static');
      await rotator.isRefused('GET', path);
      await isRefused(postgres.as(before, 'payment_service_prod', 'SELECT 1;'), 'the password of before');
      await postgres.as(await issue(run, await payment(), path), 'payment_service_prod', 'SELECT 1;');
      return before.username;
    }),
    results.check('Smart Dairy: milk-tracker assumes the role of its bucket for an hour, and no other', async () => {
      const session = await milkTracker();
      const { data, lease_duration } = await session.expect('GET', 'smart-dairy/aws/creds/s3-readonly');
      run.secrets.push(data.secret_key, data.security_token);
      if (lease_duration > HOUR) throw new Error(`they live ${lease_duration} s`);
      for (const role of ['s3-federated', 's3-sts-role'])
        await session.isRefused('GET', `smart-dairy/aws/creds/${role}`);
      return data.arn;
    }),
    results.check(
      'Smart Dairy: a secret id that Jenkins hands out comes wrapped, works once, and never unwrapped',
      async () => {
        const mount = 'smart-dairy/approle';
        const controller = await logins.kubernetes('smart-dairy/k8s', 'jenkins');
        const role = `auth/${mount}/role/cicd`;
        await controller.isRefused('POST', `${role}/secret-id`);
        const { role_id: roleId } = await controller.read(`${role}/role-id`);
        const { wrap_info } = await controller.expect('POST', `${role}/secret-id`, { wrapTtl: '60s', body: {} });
        const unwrapped = await run.session(wrap_info.token).expect('POST', 'sys/wrapping/unwrap', { body: {} });
        const { secret_id: secretId, secret_id_ttl: ttl } = unwrapped.data;
        run.secrets.push(secretId);
        if (ttl !== HOUR) throw new Error(`it waits ${ttl} s`);
        const told = await buildAsks(run, mount, roleId, secretId);
        if (told !== 'read\npermission denied\ninvalid role or secret ID\n') throw new Error(`a build is told ${told}`);
        return undefined;
      },
    ),
    results.check('Smart Dairy: a job of another project, repository or branch cannot log in', async () => {
      const pipeline = await logins.jwt('smart-dairy/jwt', 'gitlab-ci');
      await pipeline.read('smart-dairy/kv/data/cicd/sonarqube');
      await (await logins.jwt('smart-dairy/github-actions', 'github-actions')).read(
        'smart-dairy/kv/data/cicd/docker-registry',
      );
      for (const other of [
        { project_id: '4711' },
        { ref: 'feature' },
        { ref_protected: 'false' },
        { aud: 'elsewhere' },
      ]) {
        await isNobody(logins.jwt('smart-dairy/jwt', 'gitlab-ci', other), JSON.stringify(other));
      }
      for (const other of [
        { repository_id: '4711' },
        { ref: 'refs/heads/feature' },
        { environment: 'staging' },
        { aud: 'elsewhere' },
      ]) {
        await isNobody(logins.jwt('smart-dairy/github-actions', 'github-actions', other), JSON.stringify(other));
      }
      return undefined;
    }),
  ];
}

/**
 * Logs in as a build does, from an address of the cluster, which the role requires. Reads a secret of its own and one of others, and logs in
 * again.
 */
async function buildAsks(run: RegionRun, mount: string, roleId: string, secretId: string): Promise<string> {
  const script = `export VAULT_ADDR=https://vault-active.vault.svc:8200
credentials=$(cat)
log_in() { echo "$credentials" | vault write -field=token auth/${mount}/login - 2>&1; }
VAULT_TOKEN=$(log_in)
export VAULT_TOKEN
vault kv get smart-dairy/kv/cicd/docker-registry > /dev/null && echo read
vault kv get smart-dairy/kv/cicd/sonarqube 2>&1 | grep -o 'permission denied'
log_in | grep -o 'invalid role or secret ID'`;
  const pod = ['--stdin', '--namespace=vault', '--container=vault', await run.vaultPod(false)];
  const credentials = JSON.stringify({ role_id: roleId, secret_id: secretId });
  return run.region.kubectl(['exec', ...pod, '--', 'sh', '-c', script], credentials);
}
