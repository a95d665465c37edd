import { equal, match, ok, rejects } from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import type { ListrTask } from 'listr2';
import { type Reader, vaultClient } from '../../../region/workload';
import type { RegionRun } from '../region/region-run';
import type { Results } from '../results';
import { until } from '../until';
import { type App, type Applications, tracker } from './applications';

/** Pods can use their own secrets, and no others. */
export function access(apps: Applications, results: Results): ListrTask[] {
  const { run } = apps;
  const sql = (app: App, statement: string) => apps.exec(app, '/app/stand-in', 'sql', statement);
  return [
    results.check('delivery: a pod of user-service can only select, and one of payment-service inserts', async () => {
      apps.requireOperators();
      await run.databases.postgres.asOwner(
        'ecommerce',
        'SET ROLE ecommerce_owner; CREATE TABLE IF NOT EXISTS refunds (id serial);',
      );
      const insert = 'INSERT INTO refunds DEFAULT VALUES';
      await sql('payment-service.ecommerce', insert);
      await sql('user-service.ecommerce', 'SELECT * FROM refunds');
      await rejects(sql('user-service.ecommerce', insert), /permission denied/);
      return undefined;
    }),
    results.check(
      "delivery: Vault refuses pods of another account, namespace or audience, and other services' paths",
      async () => {
        apps.requireOperators();
        const secrets = {
          'user-service': 'ecommerce/user-service/config',
          'payment-service': 'ecommerce/payment-service/api-keys',
        };
        for (const [service, secret] of Object.entries(secrets)) {
          const own = {
            namespace: 'ecommerce',
            serviceAccount: service,
            audience: 'vault',
            login: 'auth/kubernetes/login',
            role: `ecommerce-${service}`,
            secret,
          };
          const attempts: readonly (readonly [Partial<Reader>, RegExp])[] = [
            [{}, /^read$/m],
            [{ serviceAccount: 'legacy-app' }, /service account name not authorized/],
            [{ namespace: 'kgc' }, /namespace not authorized/],
            [{ audience: 'other' }, /invalid audience/],
            [{ secret: Object.values(secrets).find((other) => other !== secret)! }, /permission denied/],
          ];
          await Promise.all(
            attempts.map(async ([change, expected]) => match(await readInPod(run, { ...own, ...change }), expected)),
          );
        }
        return undefined;
      },
    ),
    results.check(
      "delivery: a pod reads no other tenant's path, and port 8200 is closed without the label",
      async () => {
        await apps.exec(tracker, '/app/stand-in', 'read', 'smart-dairy/kv/data/apps/milk-tracker/prod/api-keys');
        await rejects(apps.exec(tracker, '/app/stand-in', 'read', 'kgc/data/api-credentials'), /HTTP Error 403/);
        const connect = ['python3', '-c', 'import socket; socket.create_connection(("vault-active.vault", 8200), 5)'];
        await apps.exec(tracker, ...connect);
        await rejects(run.kubectl('exec', 'customer', '-n', 'customers', '--', ...connect), /timed out/);
        return undefined;
      },
    ),
    results.check('delivery: the agent keeps values in memory, for one group, and opens no port', async () => {
      const legacy = apps.all.find((app) => app === 'legacy-app.ecommerce');
      const shell = async (script: string) =>
        (await apps.exec(legacy ?? tracker, 'sh', '-c', `${script} | sort -u`)).trim();
      const files = `/run/agent/secrets.json /run/secrets/${legacy ? '*' : 'api-keys'}/*`;
      equal(await shell(`stat -c '%a %g' ${files}`), '440 1000');
      equal(await shell(`stat -f -c %T ${files}`), 'tmpfs');
      const ports = await shell(`awk '$4 == "0A" { print substr($2, length($2) - 3) }' /proc/net/tcp*`);
      equal(ports, (8080).toString(16).toUpperCase());
      return undefined;
    }),
    results.check('delivery: the CSI pod has a user and its password, and its values are not in etcd', async () => {
      apps.requireOperators();
      await sql('sample-app.ecommerce', 'SELECT * FROM users');
      const stored = await run.kubectl('get', 'secrets', '--all-namespaces', '--output=json');
      const isStored = async (path: string, field: string) =>
        stored.includes(btoa((await run.root.read(`ecommerce/data/${path}`)).data[field]));
      ok(await isStored('notification-service/config', 'smtp_password'), 'the search does not find a copy');
      ok(!(await isStored('shared/config', 'api_key')), 'a Secret has the value of the CSI pod');
      ok(!(await isStored('legacy-app/config', 'external_api_key')), 'a Secret has the value of the agent');
      return undefined;
    }),
    results.check('delivery: cert-manager has Vault sign a certificate, and a pod gets it', async () => {
      const leaf = new X509Certificate(await apps.exec(tracker, 'cat', '/run/secrets/milk-tracker-tls/tls.crt'));
      const issuer = new X509Certificate((await run.root.read('smart-dairy/pki_int/cert/ca')).certificate);
      ok(leaf.verify(issuer.publicKey), `it is signed by ${leaf.issuer}`);
      const renewal = await run.kubectl(
        'get',
        'certificate/milk-tracker-tls',
        '-n',
        'milk-tracker',
        '--output=jsonpath={.status.renewalTime}',
      );
      const hours = (from: string) => Math.round((Date.parse(leaf.validTo) - Date.parse(from)) / 3_600_000);
      equal(hours(leaf.validFrom), 168);
      equal(hours(renewal), 24);
      return 'for 168 h, renewed 24 h before its end';
    }),
  ];
}

/** @returns the output of a pod that logs in and reads. It contains no value. */
async function readInPod(run: RegionRun, reader: Reader): Promise<string> {
  const { namespace, serviceAccount: account, audience } = reader;
  await run.serviceAccountToken({ namespace, account, audience });
  const { spec } = vaultClient(reader, 'vault kv get "$SECRET" > /dev/null; echo read', '');
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName: 'attempt-', namespace },
    spec: { ...spec, restartPolicy: 'Never' },
  };
  const name = (await run.region.kubectl(['create', '--output=name', '-f', '-'], JSON.stringify(pod))).trim();
  await until(
    async () => /Completed|Error/.test(await run.kubectl('get', name, '-n', namespace)) || `${name} does not end`,
  );
  return run.kubectl('logs', name, '-n', namespace).finally(() => run.kubectl('delete', name, '-n', namespace));
}
