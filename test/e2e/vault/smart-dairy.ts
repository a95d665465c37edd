import { createPublicKey, verify } from 'node:crypto';
import type { ListrTask } from 'listr2';
import { isRefused, issue } from '../issued';
import type { KubernetesLogins } from '../kubernetes-logins';
import type { Results } from '../results';
import type { StacksRun } from './stacks-run';

const HOUR = 3600;
const DATABASE = 'milk_tracker_prod';
const TRANSIT = 'smart-dairy/transit';

/** Database users and signatures of Smart Dairy's milk-tracker. */
export function smartDairy(run: StacksRun, results: Results, logins: KubernetesLogins): ListrTask[] {
  const milkTracker = () => logins.kubernetes('smart-dairy/k8s', 'milk-tracker');
  return [
    results.check(
      'Smart Dairy: milk-tracker-readwrite inserts into a table made after the role, for a day at most',
      async () => {
        const { postgres } = run.databases;
        const session = await milkTracker();
        const user = await issue(run, session, 'smart-dairy/db/creds/milk-tracker-readwrite');
        const later = 'SET ROLE milk_tracker_owner; CREATE TABLE herds (id serial PRIMARY KEY, name text);';
        await postgres.asOwner(DATABASE, later);
        await postgres.as(user, DATABASE, "INSERT INTO herds (name) VALUES ('north');");
        await isRefused(postgres.as(user, DATABASE, 'DROP TABLE herds;'), 'the end of a table');
        const body = { lease_id: user.leaseId, increment: 100 * HOUR };
        const { lease_duration } = await session.expect('POST', 'sys/leases/renew', { body });
        if (user.ttl !== HOUR || lease_duration > 24 * HOUR)
          throw new Error(`it lives ${user.ttl} s, then ${lease_duration} s`);
        return user.username;
      },
    ),
    results.check('Smart Dairy: milk-tracker-readonly cannot insert, and security ends it by its prefix', async () => {
      const { postgres } = run.databases;
      const user = await issue(run, await milkTracker(), 'smart-dairy/db/creds/milk-tracker-readonly');
      await postgres.as(user, DATABASE, 'SELECT count(*) FROM milk_collections;');
      await isRefused(postgres.as(user, DATABASE, "INSERT INTO herds (name) VALUES ('south');"), 'an insert');

      const security = await holderOf(run, 'smart-dairy-security');
      await security.isRefused('GET', 'smart-dairy/kv/data/apps/milk-tracker/prod/api-keys');
      await security.isRefused('GET', 'smart-dairy/kv/data/cicd/docker-registry');
      await security.write('sys/leases/revoke-prefix/smart-dairy/db/creds/milk-tracker-readonly', { sync: true });
      const left = `SELECT count(*) FROM pg_roles WHERE rolname = '${user.username}';`;
      if ((await postgres.asOwner('postgres', left)) !== '0') throw new Error(`${user.username} is still there`);
      return user.username;
    }),
    results.check(
      'Smart Dairy: a JWT signed through jwt-signing verifies as RS256 with the published key',
      async () => {
        const session = await milkTracker();
        const encode = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url');
        const signed = `${encode({ alg: 'RS256', typ: 'JWT' })}.${encode({ sub: 'farmer-12' })}`;
        const { signature } = await session.write(`${TRANSIT}/sign/jwt-signing`, {
          input: Buffer.from(signed).toString('base64'),
          hash_algorithm: 'sha2-256',
          signature_algorithm: 'pkcs1v15',
          marshaling_algorithm: 'jws',
        });
        const { keys, latest_version } = await session.read(`${TRANSIT}/keys/jwt-signing`);
        const key = createPublicKey(keys[latest_version].public_key);
        const bytes = Buffer.from(signature.split(':').at(-1), 'base64url');
        if (!verify('sha256', Buffer.from(signed), key, bytes)) throw new Error('it does not verify');
        return `version ${latest_version}`;
      },
    ),
  ];
}

/** Someone with a policy who logs in where this machine cannot: at GitHub. */
async function holderOf(run: StacksRun, policy: string) {
  const body = { policies: [policy], ttl: '10m' };
  return run.session((await run.root.expect('POST', 'auth/token/create', { body })).auth.client_token);
}
