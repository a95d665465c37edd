import { z } from 'zod';
import { emailAddress, list, text, whole } from '../formats';
import type { PropSchemas } from '../props';
import { goTemplateText } from '../quoting';
import { severities } from './alert';

/** Who gets the alerts of one severity. */
interface Receiver {
  /** Slack channel, without `#`. Put the URL of its webhook into the key `slack-<channel>` of the Secret `alert-receivers`. @default - none */
  readonly slack?: string;
  /** Email address. It needs `mailServer`. @default - none */
  readonly email?: string;
  /**
   * Your name for a service in PagerDuty. Put its integration key for the Events API v2 into the key `pagerduty-<name>` of the Secret
   * `alert-receivers`.
   *
   * @default - none
   */
  readonly pagerDuty?: string;
  /** Your name for a webhook, which gets Alertmanager's JSON. Put its URL into the key `webhook-<name>` of the Secret `alert-receivers`. @default - none */
  readonly webhook?: string;
}

/** SMTP server for emails. The key `smtp-password` of the Secret `alert-receivers` has the password. */
interface MailServer {
  /** Host and port, for example `email-smtp.eu-central-1.amazonaws.com:587`. */
  readonly server: string;
  /** User name for SMTP. Put the password into the key `smtp-password` of the Secret `alert-receivers`. */
  readonly user: string;
  /** Email address of the sender. */
  readonly from: string;
}

/** Receivers by severity. Alerts without one are only shown. */
export interface AlertRoutes {
  /** Receivers of alerts on which someone must act now. @default - none */
  readonly critical?: Receiver;
  /** Receivers of alerts on which someone must act on the next working day. @default - none */
  readonly warning?: Receiver;
  /** Receivers of an alert that arrives every five minutes while alerts can be delivered. @default - none */
  readonly heartbeat?: Omit<Receiver, 'pagerDuty'>;
  /** SMTP server that sends the emails. @default - none */
  readonly mailServer?: MailServer;
  /** Service region of the PagerDuty account. @default 'us' */
  readonly pagerDutyRegion?: 'us' | 'eu';
  /** Ports of webhooks besides 443, which the network policy opens. Strongroom cannot read them from the secret URLs. @default - none */
  readonly webhookPorts?: readonly number[];
}

export const slackChannel = text(
  /^[a-z\d][a-z\d_-]{0,79}$/,
  'a Slack channel. Write it as platform-alerts, without #.',
);

/** The message does not repeat the value, which may be the secret itself. */
const receiverName = (secret: string) =>
  z.custom<string>((name) => typeof name === 'string' && /^[a-z][a-z\d-]{0,29}$/.test(name), {
    error: `is not a name. Use up to 30 lower-case letters, digits or -, for example on-call. The ${secret} belongs in the Secret alert-receivers.`,
  });

const receiver = z.strictObject({
  slack: slackChannel.exactOptional(),
  email: emailAddress.exactOptional(),
  pagerDuty: receiverName('integration key').exactOptional(),
  webhook: receiverName('URL').exactOptional(),
} satisfies PropSchemas<Receiver>);

export const alertRoutes = z
  .strictObject({
    critical: receiver.exactOptional(),
    warning: receiver.exactOptional(),
    // A heartbeat never ends, so it would keep an incident open.
    heartbeat: receiver.omit({ pagerDuty: true }).exactOptional(),
    pagerDutyRegion: z.enum(['us', 'eu']).exactOptional(),
    webhookPorts: list(whole(1, 65_535)).exactOptional(),
    mailServer: z
      .strictObject({
        server: text(
          (value) => /^[\w.-]+:[1-9]\d*$/.test(value) && URL.canParse(`smtp://${value}`),
          'a server with its port. Write it as smtp.example.org:587.',
        ),
        user: text(/^\S+$/, 'the name of a user. Write it without blanks.'),
        from: emailAddress,
      } satisfies PropSchemas<MailServer>)
      .exactOptional(),
  } satisfies PropSchemas<AlertRoutes>)
  .refine((routes) => routes.mailServer || !severities.some((severity) => routes[severity]?.email), {
    path: ['mailServer'],
    error: 'is missing, but a receiver has an email address. Give server, user and from.',
  });

/** Keys that the Secret `alert-receivers` needs. */
export function receiverKeys(routes: AlertRoutes): readonly string[] {
  const receivers = severities.map((severity): Receiver => routes[severity] ?? {});
  const keys = (['slack', 'pagerDuty', 'webhook'] as const).flatMap((kind) =>
    receivers.flatMap(({ [kind]: name }) => (name ? keyOf(kind, name) : [])),
  );
  return [...new Set(keys), ...(routes.mailServer ? ['smtp-password'] : [])];
}

function keyOf(kind: keyof Receiver, name: string): string {
  return `${kind.toLowerCase()}-${name}`;
}

/** Where Alertmanager reads the Secret `alert-receivers`. */
export const secretsFolder = '/etc/alertmanager/receivers';

const message = `{{ range .Alerts }}*{{ .Annotations.summary }}*
{{ .Annotations.description }} <{{ .Annotations.runbook_url }}|More>
{{ end }}`;

/** Configuration of Alertmanager: a route for each severity. It names files with secrets, and contains none. */
export function alertmanagerConfig(routes: AlertRoutes) {
  const { mailServer } = routes;
  const used = severities.filter((severity) => routes[severity]);
  return {
    global: mailServer
      ? {
          smtp_smarthost: mailServer.server,
          smtp_from: goTemplateText(mailServer.from),
          smtp_auth_username: mailServer.user,
          smtp_auth_password_file: `${secretsFolder}/smtp-password`,
        }
      : {},
    route: {
      receiver: 'nobody',
      group_by: ['alertname', 'namespace'],
      group_wait: '30s',
      group_interval: '5m',
      repeat_interval: '4h',
      routes: used.map((severity) => ({
        receiver: severity,
        matchers: [`severity="${severity}"`],
        ...(severity === 'heartbeat' && { group_interval: '1m', repeat_interval: '5m' }),
      })),
    },
    inhibit_rules: [],
    receivers: [{ name: 'nobody' }, ...used.map((severity) => receiverConfig(severity, routes))],
  };
}

function receiverConfig(severity: (typeof severities)[number], routes: AlertRoutes) {
  const { slack, email, pagerDuty, webhook }: Receiver = routes[severity]!;
  const file = (kind: keyof Receiver, name: string) => `${secretsFolder}/${keyOf(kind, name)}`;
  return {
    name: severity,
    ...(slack && {
      slack_configs: [
        {
          api_url_file: file('slack', slack),
          channel: `#${slack}`,
          send_resolved: true,
          title: `{{ .Status | toUpper }} {{ .GroupLabels.alertname }} (${severity})`,
          text: message,
        },
      ],
    }),
    ...(email && { email_configs: [{ to: goTemplateText(email), send_resolved: true }] }),
    ...(pagerDuty && {
      pagerduty_configs: [
        {
          routing_key_file: file('pagerDuty', pagerDuty),
          url: `https://events.${routes.pagerDutyRegion === 'eu' ? 'eu.' : ''}pagerduty.com/v2/enqueue`,
          send_resolved: true,
          severity,
          description: '{{ .GroupLabels.alertname }}: {{ (index .Alerts 0).Annotations.summary }}',
          links: [{ href: '{{ (index .Alerts 0).Annotations.runbook_url }}', text: 'What to do' }],
        },
      ],
    }),
    // A service that waits for heartbeats takes every request for one, also the report that they have ended.
    ...(webhook && {
      webhook_configs: [{ url_file: file('webhook', webhook), send_resolved: severity !== 'heartbeat' }],
    }),
  };
}
