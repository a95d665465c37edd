import { deepEqual, equal, ok } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ListrTask } from 'listr2';
import { untilHealthy } from '../region/nodes';
import type { Results } from '../results';
import { until } from '../until';
import { type App, type Applications, deploymentOf, tracker } from './applications';

/** External Secrets has a kind with the same name. */
const dynamicSecrets = 'vaultdynamicsecrets.secrets.hashicorp.com';

/** Values, operators and Vault change while a customer calls the applications. */
export function changes(apps: Applications, results: Results): ListrTask[] {
  const underLoad = (work: (apps: Applications) => Promise<string | undefined>) =>
    apps.withoutFailure(() => work(apps));
  return [
    results.check('delivery: new versions of secrets reach the pods, and no request fails', () =>
      underLoad(newVersions),
    ),
    results.check('delivery: a restart of the operators restarts no application, and replaces no database user', () =>
      underLoad(restartOperators),
    ),
    results.phase(
      'Two applications',
      () => [
        results.check('delivery: a version without a field stops no pod with an agent', () => underLoad(withoutField)),
        results.check('delivery: another way is one line, and no request fails', () => underLoad(otherWays)),
      ],
      2,
    ),
    results.check('delivery: while Vault is down, applications answer, and new pods start with their copies', () =>
      underLoad(stopVault),
    ),
    results.check(
      'delivery: database users, passwords, tokens and a certificate are replaced, and no request fails',
      () => underLoad(rotate),
    ),
  ];
}

async function newVersions(apps: Applications): Promise<string> {
  const seconds = await Promise.all(apps.all.map((app) => apps.change(app)));
  await apps.rolledOut();
  return apps.all
    .flatMap((app, index) => (seconds[index] === undefined ? [] : `${app} ${seconds[index]} s`))
    .join(', ');
}

async function withoutField(apps: Applications): Promise<undefined> {
  const { run } = apps;
  const path = 'smart-dairy/kv/data/apps/milk-tracker/prod/api-keys';
  const { data, metadata } = await run.root.read(path);
  const start = Date.now();
  await run.root.write(path, { data: { ...data, email_provider: undefined }, options: { cas: metadata.version } });
  try {
    await apps.change(tracker);
    equal(apps.seen(start, tracker, 'api-keys/email_provider').size, 1);
  } finally {
    await run.root.write(path, { data, options: { cas: metadata.version + 2 } });
  }
}

async function restartOperators(apps: Applications): Promise<undefined> {
  apps.requireOperators();
  const { run } = apps;
  const state = () =>
    Promise.all([
      ...apps.all.map((app) =>
        run.kubectl('get', ...deploymentOf(app), '--output=jsonpath={.metadata.name} {.metadata.generation}'),
      ),
      run.kubectl('get', dynamicSecrets, '-A', '--output=jsonpath={.items[*].status.secretLease.id}'),
      run.kubectl('get', 'certificates', '-A', '--output=jsonpath={.items[*].status.revision}'),
    ]);
  const before = await state();
  ok(before.every(Boolean), 'there is nothing to compare');
  for (const step of ['restart', 'status']) {
    for (const namespace of ['vault-secrets-operator', 'external-secrets', 'cert-manager']) {
      await run.kubectl('rollout', step, 'deployments', '-n', namespace);
    }
    await run.kubectl('rollout', step, 'daemonsets', '-n', 'secrets-store-csi-driver');
  }
  // They work again.
  await Promise.all(
    (['kgc-sidecar.kgc', 'myapp.production', 'sample-app.ecommerce'] as const).map((app) => apps.change(app)),
  );
  deepEqual(await state(), before);
}

/** Changes the tenant, in the copy of the repository that this part runs in. */
async function otherWays(apps: Applications): Promise<string> {
  apps.requireOperators();
  const { deployment } = apps.run;
  const [file, app, first] = [
    'tenants/ecommerce.ts',
    'notification-service.ecommerce',
    'new SecretStore(notification)',
  ] as const;
  const tenant = readFileSync(file, 'utf8');
  const ways = [
    ["'csi'", 'secretproviderclass'],
    ["'agent'", ''],
    ["'operator'", 'vaultstaticsecret'],
    [first, 'externalsecret'],
  ] as const;
  const VAULT_TOKEN = await deployment.logInAs('ci-apply');
  for (const [way, kind] of ways) {
    writeFileSync(file, tenant.replace(first, way));
    await deployment.execute(
      [process.execPath, 'cli/bin.js', 'apply', 'local', 'tenant-ecommerce', '--yes'],
      undefined,
      { VAULT_TOKEN },
    );
    await apps.rolledOut([app]);
    const kinds = ways.flatMap(([, one]) => (one ? `${one}/smtp` : []));
    const found = await apps.run.kubectl('get', ...kinds, '-n', 'ecommerce', '--ignore-not-found', '--output=name');
    equal(found.replace(/\..*\n/g, ''), kind);
    await until(
      async () =>
        (await apps.run.kubectl('get', 'secrets', '-n', 'ecommerce')).includes('smtp') === kind.endsWith('secret') ||
        `the Secret does not fit ${way}`,
    );
    await apps.received(app);
  }
  await apps.change(app);
  return 'External Secrets, CSI, agent, operator, and back';
}

async function stopVault(apps: Applications): Promise<undefined> {
  const { run } = apps;
  const scale = (replicas: number) =>
    run.kubectl('scale', 'statefulset/vault', '-n', 'vault', `--replicas=${replicas}`);
  await scale(0);
  try {
    await run.kubectl('wait', 'pods', '-n', 'vault', '--selector=component=server', '--for=delete', '--timeout=5m');
    const start = Date.now();
    await apps.restart(...apps.all.filter((app) => /^(kgc|user|notification)/.test(app)));
    // Each way tries to read once.
    await sleep(Math.max(15_000, start + 70_000 - Date.now()));
    if (apps.all.includes('kgc-sidecar.kgc'))
      equal(apps.seen(start, 'kgc-sidecar.kgc', 'api-credentials/api_key').size, 1);
  } finally {
    await scale(run.environment.vault.nodes);
    await untilHealthy(run);
  }
}

/** The value that a rotation replaces, by application. */
const rotating: readonly (readonly [App, string])[] = [
  ['user-service.ecommerce', 'env/username'],
  ['legacy-app.ecommerce', 'legacy-db/username'],
  ['sample-app.ecommerce', 'sample-db/username'],
  ['admin-service.ecommerce', 'vault/username'],
  [tracker, 'vault/username'],
  [tracker, 'db-credentials/password'],
  ['delivery-service.delivery-service', 'delivery-db-creds/password'],
  ['payment-service.payment-service', 'payment-db-creds/password'],
];

/** Lifetimes of minutes, by path in Vault. */
const shortened = {
  'ecommerce-db/roles/ecommerce-readonly': { default_ttl: 360, max_ttl: 360 },
  'auth/kubernetes/role/ecommerce-admin-service': { token_ttl: 60, token_max_ttl: 120 },
  'auth/smart-dairy/k8s/role/milk-tracker': { token_ttl: 60, token_max_ttl: 120 },
  'smart-dairy/db/static-roles/milk-tracker-static': { rotation_schedule: '*/4 * * * *' },
  'smart-dairy/db/static-roles/delivery-service-static': { rotation_schedule: '*/4 * * * *' },
  'smart-dairy/db/static-roles/payment-service-static': { rotation_schedule: '*/4 * * * *' },
};

async function rotate(apps: Applications): Promise<string> {
  const { run } = apps;
  const restore = new Map<string, object>();
  for (const [path, change] of Object.entries(shortened)) {
    const role = await run.root.read(path);
    restore.set(path, Object.fromEntries(['username', ...Object.keys(change)].map((key) => [key, role[key]])));
    await run.root.write(path, { ...restore.get(path), ...change });
    // As docs/guides/delivery.md says for a new schedule.
    if ('rotation_schedule' in change) await run.root.expect('POST', path.replace('static-roles', 'rotate-role'));
  }
  try {
    // They still have leases of an hour.
    if (run.environment.gitops)
      await run.kubectl('annotate', dynamicSecrets, '--all', '-A', '--overwrite', `force-sync=${Date.now()}`);
    await apps.restart(...apps.all.filter((app) => /^(legacy|sample|admin|milk)/.test(app)));
    await apps.rolledOut();
    const { postgres } = run.databases;
    const shortLived = await postgres.asOwner(
      'postgres',
      "SELECT string_agg(oid::text, ',') FROM pg_roles WHERE rolvaliduntil < now() + '7 minutes';",
    );
    ok(shortLived || !run.environment.gitops, 'no user has a short lease');
    const renewed = Date.now() + 20_000;
    const [arrived] = await Promise.all([
      apps.replaced(tracker, 'milk-tracker-tls/tls.key').then(() => Date.now() - 15_000),
      ...rotating.filter(([app]) => apps.all.includes(app)).map(([app, name]) => apps.replaced(app, name)),
      // cert-manager allows no lifetime below an hour. This is what `cmctl renew` does.
      sleep(20_000).then(() =>
        run.kubectl(
          'patch',
          'certificate/milk-tracker-tls',
          '-n',
          'milk-tracker',
          '--subresource=status',
          '--type=json',
          `--patch=${JSON.stringify([{ op: 'add', path: '/status/conditions/-', value: { type: 'Issuing', status: 'True' } }])}`,
        ),
      ),
      // The first tokens of direct clients end.
      sleep(130_000),
      until(
        async () =>
          (await postgres.asOwner('postgres', `SELECT count(*) FROM pg_roles WHERE oid IN (${shortLived || 0});`)) ===
            '0' || 'the old users still exist',
      ),
    ]);
    return `certificate after ${Math.round((arrived - renewed) / 1000)} s`;
  } finally {
    for (const [path, role] of restore) await run.root.write(path, role);
  }
}
