import { createHmac, randomBytes } from 'node:crypto';
import type { RegionRun } from '../region/region-run';
import { startShellPod } from '../region/shell-pod';
import { Skip } from '../results';
import { until } from '../until';
import { standIn } from './stand-in-image';

/** A value that each application gets: its path in Vault, and its name in the answers. By `<Service>.<namespace>`. */
const values = {
  'user-service.ecommerce': ['ecommerce/data/user-service/config', 'user-service-config-secret/jwt_secret'],
  'payment-service.ecommerce': ['ecommerce/data/payment-service/api-keys', 'payment-service-secrets/stripe_api_key'],
  'notification-service.ecommerce': ['ecommerce/data/notification-service/config', 'smtp/smtp_password'],
  'legacy-app.ecommerce': ['ecommerce/data/legacy-app/config', 'legacy-config/external_api_key'],
  'sample-app.ecommerce': ['ecommerce/data/shared/config', 'sample-config/api_key'],
  'admin-service.ecommerce': [],
  'kgc-sidecar.kgc': ['kgc/data/api-credentials', 'api-credentials/api_key'],
  'milk-tracker.milk-tracker': ['smart-dairy/kv/data/apps/milk-tracker/prod/api-keys', 'api-keys/sms_provider'],
  'delivery-service.delivery-service': [
    'smart-dairy/db/static-creds/delivery-service-static',
    'delivery-db-creds/password',
  ],
  'payment-service.payment-service': [
    'smart-dairy/db/static-creds/payment-service-static',
    'payment-db-creds/password',
  ],
  'myapp.production': ['secret/data/applications/prod/myapp', 'app-secrets/api_key'],
  'myapp.staging': ['secret/data/applications/staging/myapp', 'app-secrets/api_key'],
  'myapp.development': ['secret/data/applications/dev/myapp', 'app-secrets/api_key'],
} as const;
export type App = keyof typeof values;

/** The only application that runs without operators. */
export const tracker = 'milk-tracker.milk-tracker';

interface Answer {
  readonly app: App;
  /** Milliseconds. */
  readonly at: number;
  readonly pod?: string;
  readonly hashes?: Readonly<Record<string, string>>;
  readonly error?: string;
}

/** Arguments of kubectl. */
export const deploymentOf = (app: App) => [`deployment/${app.split('.')[0]}`, `--namespace=${app.split('.')[1]}`];

/** The applications of the tenants in their pods, and a customer who calls them all the time. */
export class Applications {
  readonly all: readonly App[];
  private readonly hashKey = randomBytes(16).toString('hex');
  private readonly answers: Answer[] = [];

  constructor(readonly run: RegionRun) {
    this.all = (Object.keys(values) as App[]).filter((app) => run.environment.namespaces[app.split('.')[1]!]);
  }

  /** @throws Skip */
  requireOperators(): void {
    if (!this.run.environment.gitops) throw new Skip('this machine has no images or charts of the operators');
  }

  /** Waits until all pods are ready and have the values that Vault has. */
  async start(): Promise<void> {
    await this.rolledOut();
    const script = `python3 /app/customer.py ${this.hashKey} ${this.all.join(' ')}`;
    await startShellPod(this.run.region, {
      name: 'customer',
      namespace: 'customers',
      labels: {},
      script,
      image: standIn.name,
    });
    const collect = (line: string) => line.startsWith('{') && this.answers.push(JSON.parse(line));
    // It ends with the cluster.
    this.run.deployment
      .execute(['kubectl', 'logs', '--follow', 'customer', '-n', 'customers'], collect)
      .catch(() => {});
    await Promise.all(this.all.map((app) => this.received(app)));
  }

  async rolledOut(apps = this.all): Promise<void> {
    for (const app of apps) {
      await until(() => this.run.kubectl('rollout', 'status', ...deploymentOf(app), '--timeout=1m').then(() => true));
    }
  }

  async restart(...apps: readonly App[]): Promise<void> {
    for (const app of apps) await this.run.kubectl('rollout', 'restart', ...deploymentOf(app));
    await this.rolledOut(apps);
  }

  /** Runs a command in a pod. @throws Error with its error output */
  exec(app: App, ...command: readonly string[]): Promise<string> {
    return this.run.kubectl('exec', ...deploymentOf(app), '--container=app', '--', ...command);
  }

  /** Writes a new version of the application's secret, if it has one. @returns seconds until all of its pods have it */
  async change(app: App): Promise<number | undefined> {
    const [path, name = ''] = values[app];
    if (!path?.includes('/data/')) return undefined;
    // With characters that JSON has to escape.
    const value = `${randomBytes(24).toString('hex')}"\\`;
    this.run.secrets.push(value.slice(0, -2));
    const { data, metadata } = await this.run.root.read(path);
    await this.run.root.write(path, {
      data: { ...data, [name.split('/')[1]!]: value },
      options: { cas: metadata.version },
    });
    return this.received(app);
  }

  /** Waits until all pods of an application have the value that Vault has. @returns seconds */
  async received(app: App): Promise<number> {
    const start = Date.now();
    const [path, name = ''] = values[app];
    const read = path && (await this.run.root.read(path));
    const value = read && (read.data ?? read)[name.split('/')[1]!];
    const expected = value && createHmac('sha256', this.hashKey).update(value).digest('hex').slice(0, 12);
    const inRow = () => {
      const answers = this.since(start, app);
      return answers.slice(answers.findLastIndex(({ hashes }) => !hashes || hashes[name] !== expected) + 1);
    };
    await until(
      async () =>
        (inRow().length > 10 && new Set(inRow().map(({ pod }) => pod)).size > 1) ||
        `${app} does not have the value of ${path}`,
    );
    return Math.round((inRow()[0]!.at - start) / 1000);
  }

  /** Hashes that a value has had since a time. */
  seen(start: number, app: App, name: string): ReadonlySet<string> {
    return new Set(this.since(start, app).flatMap(({ hashes }) => hashes?.[name] ?? []));
  }

  /** Waits until no pod has one of the values that they have now. */
  async replaced(app: App, name: string): Promise<void> {
    const start = Date.now();
    await until(async () => this.since(start, app).length > 10 || `${app} does not answer`);
    const before = this.seen(start, app, name);
    await until(async () => {
      const now = [...this.seen(Date.now() - 15_000, app, name)];
      return (now.length > 0 && !now.some((hash) => before.has(hash))) || `${app} still has the same ${name}`;
    });
  }

  /** @returns the result of `work`, and the number of requests meanwhile. @throws Error if one has failed. */
  async withoutFailure(work: () => Promise<string | undefined>): Promise<string> {
    const start = Date.now();
    const result = await work();
    const answers = this.since(start);
    const failed = answers.filter(({ error }) => error).map(({ app, error }) => `${app}: ${error}`);
    if (failed.length > 0 || answers.length === 0) {
      throw new Error(`${failed.length} of ${answers.length} requests failed\n${[...new Set(failed)].join('\n')}`);
    }
    return [result, `${answers.length} requests`].filter(Boolean).join('; ');
  }

  private since(start: number, only?: App): readonly Answer[] {
    return this.answers.filter(({ at, app }) => at >= start && app === (only ?? app));
  }
}
