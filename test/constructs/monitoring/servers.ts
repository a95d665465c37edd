import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { dirname, join } from 'node:path';
import { secretsFolder } from '../../../constructs/monitoring/alert-routes';
import { Child } from '../../../toolkit/clients/process';
import { freePort } from '../../servers/port';
import type { deployedMonitoring } from './deployed';
import type { PrometheusTool } from './prometheus-tools';

/** A server that Prometheus scrapes in place of a pod. */
interface Target {
  readonly pod: string;
  /** Host and port. */
  readonly address: string;
}

export interface MonitoringServersProps {
  readonly tools: (tool: PrometheusTool) => string;
  readonly deployed: ReturnType<typeof deployedMonitoring>;
  readonly vault: readonly Target[];
  /** File with Vault's CA. */
  readonly ca: string;
  readonly folder: string;
}

/** Seconds for every `for:`, which are minutes in production. */
const FOR = '2s';

/**
 * Prometheus, Alertmanager and the blackbox exporter with the deployed rules, routes and modules, and a stand-in for Slack.
 *
 * Only `for:` is shorter. The operator would turn ServiceMonitors and Probes into what is written here by hand.
 */
export class MonitoringServers {
  private readonly children: Child[] = [];

  private constructor(
    private readonly url: string,
    private readonly slack: Server,
    /** Titles and channels of the messages that the stand-in for Slack has got. */
    readonly messages: readonly string[],
  ) {}

  static async start({ tools, deployed, vault, ca, folder }: MonitoringServersProps): Promise<MonitoringServers> {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const [prometheus, alertmanager, blackbox, slackPort] = await Promise.all([1, 2, 3, 4].map(freePort));
    const messages: string[] = [];
    const slack = await receiver(slackPort!, messages);
    const write = (name: string, content: object | string) => {
      writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
      return join(folder, name);
    };

    const routes = JSON.stringify(deployed.alertmanager);
    for (const [, file = ''] of routes.matchAll(new RegExp(`${secretsFolder}/(slack-[\\w-]+)`, 'g'))) {
      write(file, `http://127.0.0.1:${slackPort}`);
    }
    const rules = deployed.groups.map((group) => ({
      ...group,
      rules: group.rules.map((rule) => ({ ...rule, ...(rule.for && { for: FOR }) })),
    }));
    // The operator adds it last, so that no monitor and no pod can set another namespace.
    const fromNamespace = (namespace: string) => ({
      target_label: deployed.prometheus.enforcedNamespaceLabel,
      replacement: namespace,
    });
    const configuration = {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: [write('rules.json', { groups: rules })],
      alerting: { alertmanagers: [{ static_configs: [{ targets: [`127.0.0.1:${alertmanager}`] }] }] },
      scrape_configs: [
        ...deployed.serviceMonitors.flatMap(({ namespace, endpoints }) =>
          endpoints.map(({ path, params, tlsConfig }) => ({
            job_name: 'vault',
            scheme: 'https',
            metrics_path: path,
            params,
            tls_config: { ca_file: ca, server_name: tlsConfig.serverName },
            static_configs: vault.map(({ pod, address }) => ({ targets: [address], labels: { pod } })),
            relabel_configs: [fromNamespace(namespace)],
            metric_relabel_configs: [fromNamespace(namespace)],
          })),
        ),
        ...deployed.probes.map(({ namespace, jobName, module }) => ({
          job_name: jobName,
          metrics_path: '/probe',
          params: { module: [module] },
          static_configs: [{ targets: vault.map(({ address }) => address) }],
          relabel_configs: [
            { source_labels: ['__address__'], target_label: '__param_target' },
            { source_labels: ['__address__'], target_label: 'instance' },
            { target_label: '__address__', replacement: `127.0.0.1:${blackbox}` },
            fromNamespace(namespace),
          ],
          metric_relabel_configs: [fromNamespace(namespace)],
        })),
        {
          job_name: 'alertmanager',
          static_configs: [{ targets: [`127.0.0.1:${alertmanager}`], labels: { namespace: deployed.namespace } }],
        },
      ],
    };
    const servers = new MonitoringServers(`http://127.0.0.1:${prometheus}/api/v1`, slack, messages);
    const start = async (tool: PrometheusTool, port: number, flags: Readonly<Record<string, string>>) => {
      const options = Object.entries({ ...flags, 'web.listen-address': `127.0.0.1:${port}` });
      const child = new Child({
        name: tool,
        // Debian's Alertmanager reads templates below /usr/share.
        command: [
          ...['unshare', '--map-root-user', '--mount', 'sh', '-ec', 'mount --bind "$0" /usr/share; exec "$@"'],
          ...[join(dirname(tools(tool)), '../share'), tools(tool)],
          ...options.map(([name, value]) => `--${name}=${value}`),
        ] as [string, ...string[]],
        env: { PATH: process.env['PATH'] },
        logFile: join(folder, `${tool}.log`),
      });
      servers.children.push(child);
      await child.untilReady(async () => (await fetch(`http://127.0.0.1:${port}/-/healthy`)).ok);
    };
    try {
      await start('prometheus-alertmanager', alertmanager!, {
        'config.file': write('alertmanager.json', routes.replaceAll(secretsFolder, folder)),
        'storage.path': join(folder, 'alertmanager'),
        'cluster.listen-address': '',
      });
      await start('prometheus-blackbox-exporter', blackbox!, {
        'config.file': write('blackbox.json', deployed.blackboxExporter),
      });
      await start('prometheus', prometheus!, {
        'config.file': write('prometheus.json', configuration),
        'storage.tsdb.path': join(folder, 'prometheus'),
      });
      return servers;
    } catch (error) {
      await servers.stop();
      throw error;
    }
  }

  /** Names of the alerts that are firing. */
  async firing(): Promise<readonly string[]> {
    const { alerts } = await this.ask('alerts');
    const names = alerts.filter(({ state }) => state === 'firing').map(({ labels }) => labels['alertname']!);
    return [...new Set(names)].sort();
  }

  /** Names of all metrics so far. */
  async metrics(): Promise<readonly string[]> {
    return this.ask('label/__name__/values');
  }

  private async ask(path: 'label/__name__/values'): Promise<readonly string[]>;
  private async ask(path: 'alerts'): Promise<{
    readonly alerts: readonly { readonly state: string; readonly labels: Readonly<Record<string, string>> }[];
  }>;
  private async ask(path: string): Promise<unknown> {
    const answer = await fetch(`${this.url}/${path}`);
    return ((await answer.json()) as { readonly data: unknown }).data;
  }

  async stop(): Promise<void> {
    for (const child of this.children) await child.stop();
    this.slack.close();
    this.slack.closeAllConnections();
  }
}

async function receiver(port: number, messages: string[]): Promise<Server> {
  const server = createServer(async (request, response) => {
    const { channel, attachments } = JSON.parse((await request.toArray()).join(''));
    for (const { title } of attachments) messages.push(`${title} ${channel}`);
    response.end('ok');
  });
  await new Promise<void>((resolve) => {
    server.listen(port, '127.0.0.1', resolve);
  });
  return server;
}
