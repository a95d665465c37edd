import type { ListrTask } from 'listr2';
import { isRefused, issue } from '../issued';
import { isNobody, type KubernetesLogins } from '../kubernetes-logins';
import type { Results } from '../results';
import type { StacksRun } from './stacks-run';

const HOUR = 3600;

/** Logins, secrets and database users of the services of the shop. */
export function ecommerce(run: StacksRun, results: Results, logins: KubernetesLogins): ListrTask[] {
  const service = (name: string) => logins.kubernetes('kubernetes', `ecommerce-${name}`);
  return [
    results.check('e-commerce: user-service selects with its database credentials and cannot insert', async () => {
      const { postgres } = run.databases;
      const user = await issue(run, await service('user-service'), 'ecommerce-db/creds/ecommerce-readonly');
      await postgres.as(user, 'ecommerce', 'SELECT name FROM users;');
      await isRefused(postgres.as(user, 'ecommerce', "INSERT INTO users (name) VALUES ('Eve');"), 'an insert');
      return user.username;
    }),
    results.check(
      'e-commerce: payment-service inserts with a serial key, into a table made after the role too',
      async () => {
        const { postgres } = run.databases;
        const user = await issue(run, await service('payment-service'), 'ecommerce-db/creds/ecommerce-readwrite');
        await postgres.as(user, 'ecommerce', 'INSERT INTO payments (amount) VALUES (1);');
        const later = 'SET ROLE ecommerce_owner; CREATE TABLE refunds (id serial PRIMARY KEY, amount integer);';
        await postgres.asOwner('ecommerce', later);
        await postgres.as(user, 'ecommerce', 'INSERT INTO refunds (amount) VALUES (1);');
        await isRefused(postgres.as(user, 'ecommerce', 'CREATE TABLE mine (id integer);'), 'a table of its own');
        await isRefused(postgres.as(user, 'ecommerce', 'DROP TABLE payments;'), 'the end of a table');
        return user.username;
      },
    ),
    results.check("e-commerce: no service reads another's secrets or has another's database role", async () => {
      const [user, payment] = [await service('user-service'), await service('payment-service')];
      for (const name of ['user-service/config', 'payment-service/api-keys']) {
        await run.root.write(`ecommerce/data/${name}`, { data: { field: 'value' }, options: { cas: 0 } });
      }
      await user.read('ecommerce/data/user-service/config');
      await payment.read('ecommerce/data/payment-service/api-keys');
      await user.isRefused('GET', 'ecommerce/data/payment-service/api-keys');
      await payment.isRefused('GET', 'ecommerce/data/user-service/config');
      await user.isRefused('GET', 'ecommerce-db/creds/ecommerce-readwrite');
      await payment.isRefused('GET', 'ecommerce-db/creds/ecommerce-admin');
      return undefined;
    }),
    results.check('e-commerce: another account or namespace logs in to neither role', async () => {
      for (const role of ['ecommerce-user-service', 'ecommerce-payment-service']) {
        await isNobody(logins.kubernetes('kubernetes', role, { account: 'sample' }), `another account as ${role}`);
        await isNobody(logins.kubernetes('kubernetes', role, { namespace: 'default' }), `another namespace as ${role}`);
      }
      return undefined;
    }),
    results.check(
      'e-commerce: database credentials live an hour, a day at most, and their user is gone afterwards',
      async () => {
        const { postgres } = run.databases;
        const session = await service('user-service');
        const user = await issue(run, session, 'ecommerce-db/creds/ecommerce-readonly');
        if (user.ttl !== HOUR) throw new Error(`they live ${user.ttl} s`);
        const { lease_duration } = await session.expect('POST', 'sys/leases/renew', {
          body: { lease_id: user.leaseId, increment: 100 * HOUR },
        });
        if (lease_duration > 24 * HOUR) throw new Error(`a renewal gives ${lease_duration} s`);
        await run.root.write('sys/leases/revoke', { lease_id: user.leaseId, sync: true });
        await isRefused(postgres.as(user, 'ecommerce', 'SELECT 1;'), 'a user after revocation');
        const left = `SELECT count(*) FROM pg_roles WHERE rolname = '${user.username}';`;
        if ((await postgres.asOwner('postgres', left)) !== '0') throw new Error(`${user.username} is still there`);
        return `renewed to ${Math.round(lease_duration / HOUR)} h at most`;
      },
    ),
  ];
}
