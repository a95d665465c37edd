import { load } from 'js-yaml';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { texts } from '../../../synth/terraform-json';
import { interpolate } from '../../servers/vault-config';

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels: { readonly severity: string };
  readonly annotations: Readonly<Record<'summary' | 'description' | 'runbook_url', string>>;
}

interface Spec {
  /** Namespace of the resource. */
  readonly namespace: string;
  readonly groups: readonly { readonly name: string; readonly rules: readonly Rule[] }[];
  readonly jobLabel: string;
  readonly endpoints: readonly {
    readonly path: string;
    readonly params: Readonly<Record<string, readonly string[]>>;
    readonly tlsConfig: { readonly serverName: string };
  }[];
  readonly jobName: string;
  readonly module: string;
}

interface Values {
  readonly resources?: readonly { readonly kind: string; readonly spec: Omit<Spec, 'namespace'> }[];
  readonly prometheus?: {
    readonly prometheusSpec: {
      readonly enforcedNamespaceLabel: string;
      readonly excludedFromEnforcement: readonly { readonly resource: string; readonly namespace: string }[];
    };
  };
  readonly 'kube-state-metrics'?: { readonly metricAllowlist: readonly string[] };
  readonly alertmanager?: { readonly config: object };
  readonly config?: { readonly modules: object };
}

/** What a stack `monitoring` deploys, as the operator and the charts read it. */
export function deployedMonitoring(stack: SynthesizedStack) {
  const values = stack.resources('helm_release').flatMap(({ config, written = config }) =>
    texts(written['values']).map((text): Values & { readonly namespace: string } => ({
      ...(load(interpolate(text, (reference) => `\${${reference}}`)) as Values),
      namespace: String(config['namespace']),
    })),
  );
  // In other charts, `resources` are CPU and memory.
  const resources = values.flatMap(({ namespace, resources }) =>
    Array.isArray(resources) ? resources.map(({ kind, spec }) => ({ kind, spec: { ...spec, namespace } as Spec })) : [],
  );
  const specs = (kind: string) => resources.filter((one) => one.kind === kind).map(({ spec }) => spec);
  const stackValues = values.find(({ prometheus }) => prometheus)!;
  return {
    groups: specs('PrometheusRule').flatMap(({ groups }) => groups),
    prometheusRules: specs('PrometheusRule'),
    serviceMonitors: specs('ServiceMonitor'),
    probes: specs('Probe'),
    /** Namespace of Prometheus and Alertmanager. */
    namespace: stackValues.namespace,
    prometheus: stackValues.prometheus!.prometheusSpec,
    /** Patterns of the metrics that kube-state-metrics exports. */
    clusterMetrics: stackValues['kube-state-metrics']!.metricAllowlist,
    alertmanager: stackValues.alertmanager!.config,
    blackboxExporter: values.find(({ config }) => config?.modules)!.config!,
    dashboards: stack
      .resources('kubernetes_config_map_v1')
      .flatMap(({ config, written = config }) => Object.values(written['data'] as Readonly<Record<string, string>>))
      .map((text) => JSON.parse(interpolate(text, (reference) => `\${${reference}}`))),
  };
}
