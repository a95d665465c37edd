import type { ListrTask } from 'listr2';
import { isRefused, issue } from '../issued';
import { isNobody } from '../kubernetes-logins';
import type { Results } from '../results';
import type { Logins } from './logins';
import type { RegionRun } from './region-run';

const SECRETS = ['api-credentials', 'encryption-credentials', 'database-credentials'];
const DAY = 86_400;

/** The sidecar of KGC, as it logs in itself. */
export function kgc(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  const sidecar = () => logins.kubernetes('kubernetes', 'kgc-sidecar');
  return [
    results.check('KGC: the sidecar logs in by its service account and reads its three secrets', async () => {
      const session = await sidecar();
      for (const name of SECRETS) await session.read(`kgc/data/${name}`);
      await session.isRefused('GET', 'kgc/data/another');
      await session.isRefused('LIST', 'kgc/metadata');
      return SECRETS.join(', ');
    }),
    results.check('KGC: another account, another namespace and another audience are nobody', async () => {
      const others = [
        { account: 'kgc-rotator' },
        { namespace: 'elsewhere' },
        { audience: 'https://kubernetes.default.svc' },
      ];
      for (const other of others) {
        await isNobody(logins.kubernetes('kubernetes', 'kgc-sidecar', other), Object.values(other).join());
      }
      return others.map((other) => Object.values(other).join()).join(', ');
    }),
    results.check("KGC: every renewal of the sidecar's token gives it 24 hours again", async () => {
      const session = await sidecar();
      for (let renewal = 1; renewal <= 3; renewal += 1) {
        const { auth } = await session.expect('POST', 'auth/token/renew-self', { body: {} });
        if (auth.lease_duration !== DAY) throw new Error(`renewal ${renewal} gives ${auth.lease_duration} s`);
      }
      return 'three times';
    }),
    results.check('KGC: the password of the database changes there and in Vault together', async () => {
      const { postgres } = run.databases;
      const before = await issue(run, await sidecar(), 'kgc-db/static-creds/kgc-app');
      const insert = "INSERT INTO triples VALUES ('a', 'b', 'c');";
      await postgres.as(before, 'kgc', insert);
      await run.root.write('kgc-db/rotate-role/kgc-app');
      await isRefused(postgres.as(before, 'kgc', insert), 'the password of before');
      const after = await issue(run, await sidecar(), 'kgc-db/static-creds/kgc-app');
      await postgres.as(after, 'kgc', insert);
      return after.username;
    }),
  ];
}
