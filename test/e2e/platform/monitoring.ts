import { randomUUID } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { severities } from '../../../constructs/monitoring/alert';
import { issue } from '../../../region/authority';
import { listen } from '../../../region/listen';
import { setAddress } from '../../../region/network';
import { poll } from '../../../toolkit/poll';
import { deployedMonitoring } from '../../constructs/monitoring/deployed';
import type { RegionRun } from '../region/region-run';
import { until } from '../until';

/** Address of the server that stands in for Slack. */
const slack = '203.0.113.30';

export interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly values: readonly (readonly [time: number, value: string])[];
}

/** Prometheus and Alertmanager in their pods, and the receiver of their alerts. */
export class Monitoring {
  readonly started = Date.now() / 1000;
  /** Name of an alert that the receiver answers with an error. */
  refused?: string;
  /** As `<channel> <title>`. */
  private readonly messages: string[] = [];

  constructor(private readonly run: RegionRun) {}

  get deployed() {
    return deployedMonitoring(this.run.stack('monitoring'));
  }

  /** Gives Alertmanager its webhooks by hand, as soon as its namespace exists. */
  async createReceivers(): Promise<void> {
    await poll(async () => this.run.kubectl('get', 'namespace', 'monitoring').then(() => ({})), 1800, 5);
    const webhooks = Object.entries(await this.receive()).map(([key, url]) => `--from-literal=${key}=${url}`);
    await this.run.kubectl('create', 'secret', 'generic', 'alert-receivers', '-n', 'monitoring', ...webhooks);
  }

  /** Starts the receiver. @returns the contents of the Secret `alert-receivers` */
  async receive(): Promise<Readonly<Record<string, string>>> {
    setAddress(slack, 'add');
    const { server, url } = await listen({ address: slack, tls: issue('slack', [slack]) });
    server.on('request', async (request, response) => {
      const { channel, attachments } = JSON.parse(await text(request));
      this.messages.push(`${channel} ${attachments[0].title}`);
      response.writeHead(attachments[0].title.includes(` ${this.refused} `) ? 400 : 200).end('ok');
    });
    return Object.fromEntries(severities.map((channel) => [`slack-${channel}`, `${url}/${randomUUID()}`]));
  }

  /** Shortens `for:` in the deployed rules. Nothing else changes. */
  async shortenWaits(): Promise<void> {
    const rules = await this.run.kubectl('get', 'prometheusrules', '--all-namespaces', '--output=json');
    await this.run.region.kubectl(['replace', '-f', '-'], rules.replace(/"for": "\w+"/g, '"for": "30s"'));
    await until(
      async () =>
        !/"duration":(?!0,|30,)/.test(JSON.stringify(await this.ask('rules'))) || 'the rules are not reloaded',
    );
  }

  /** Calls the API of Prometheus. */
  async ask(path: string, parameters: Readonly<Record<string, string>> = {}) {
    const url = `http://pod:9090/api/v1/${path}?${new URLSearchParams(parameters)}`;
    const { data, error } = JSON.parse(await this.run.callPod('monitoring', 'prometheus', url));
    if (error) throw new Error(error);
    return data;
  }

  async query(query: string): Promise<readonly Pick<Series, 'metric'>[]> {
    return (await this.ask('query', { query })).result;
  }

  /** Waits until a query has a result. */
  finds(query: string): Promise<void> {
    return until(async () => (await this.query(query)).length > 0 || `Prometheus has no result for ${query}`);
  }

  /** Names of the alerts that fire, or wait for their `for:`. */
  async active(): Promise<readonly string[]> {
    return [...new Set((await this.query('ALERTS')).map(({ metric }) => metric['alertname']!))];
  }

  /** Causes a problem, and waits until its alerts have reached the channels of their severities. @returns their names */
  async raises(names: readonly string[], cause?: () => Promise<unknown>): Promise<string> {
    await cause?.();
    const rules = this.deployed.groups.flatMap((group) => group.rules);
    const arrived = (name: string) => {
      const { severity } = rules.find(({ alert }) => alert === name)!.labels;
      return this.messages.findLast((one) => one.includes(` ${name} `)) === `#${severity} FIRING ${name} (${severity})`;
    };
    await until(async () => {
      const active = await this.active();
      const missing = names.filter((name) => !active.includes(name) || !arrived(name));
      return missing.length === 0 || `${missing} did not arrive. Active: ${active}`;
    });
    return names.join(', ');
  }
}
