import type { ListrTask } from 'listr2';
import { isRefused, issue } from '../issued';
import { isNobody } from '../kubernetes-logins';
import type { Results } from '../results';
import type { Logins } from './logins';
import type { RegionRun } from './region-run';

/** The services of the shop, as they log in themselves. */
export function ecommerce(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  const service = (name: string) => logins.kubernetes('kubernetes', `ecommerce-${name}`);
  return [
    results.check('e-commerce: inventory-service has a user of Redis, who reaches nothing but the stock', async () => {
      const { redis } = run.databases;
      const user = await issue(
        run,
        await service('inventory-service'),
        'ecommerce-db/static-creds/ecommerce-inventory',
      );
      await redis.as(user, 'SET', 'stock:1', '7');
      await isRefused(redis.as(user, 'SET', 'cart:1', '7'), 'another key');
      await isRefused(redis.as(user, 'ACL', 'LIST'), 'the list of users');
      await run.root.write('ecommerce-db/rotate-role/ecommerce-inventory');
      await isRefused(redis.as(user, 'GET', 'stock:1'), 'the password of before');
      return user.username;
    }),
    results.check('e-commerce: an IAM role logs in to its own role of Vault, and no other does', async () => {
      const session = await logins.aws('ecommerce-aws', 'ecommerce-user-service');
      await session.read('ecommerce/data/user-service/config');
      await session.isRefused('GET', 'ecommerce/data/payment-service/api-keys');
      const other = 'arn:aws:iam::123456789012:role/somebody-else';
      await isNobody(logins.aws('ecommerce-aws', 'ecommerce-user-service', other), other);
      return 'by requests that moto answers and nobody signed';
    }),
    results.check('e-commerce: what user-service encrypts payment-service cannot decrypt', async () => {
      const [user, payment] = [await service('user-service'), await service('payment-service')];
      const plaintext = Buffer.from('4000 1234 5678 9010').toString('base64');
      const { ciphertext } = await user.write('ecommerce-transit/encrypt/user-data', { plaintext });
      const back = await user.write('ecommerce-transit/decrypt/user-data', { ciphertext });
      if (back.plaintext !== plaintext) throw new Error('it does not come back as it was');
      await payment.isRefused('POST', 'ecommerce-transit/decrypt/user-data', { ciphertext });
      return undefined;
    }),
  ];
}
