import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';
import { Terraform } from '../../clients/terraform';
import { LeftOut } from '../../steps';
import { needsDownload } from './run-tool';

/**
 * Lists the pods that the Helm releases of an environment create. Helm renders their charts, without a cluster.
 *
 * @param directory For the configuration of Terraform.
 * @throws LeftOut if the Helm provider or a chart is missing.
 */
export async function podsOfCharts(
  stacks: readonly SynthesizedStack[],
  directory: string,
  logFolder: string,
): Promise<readonly Block[]> {
  const releases = stacks.flatMap((stack) =>
    stack.resources('helm_release').map(({ config, written = config }) => {
      const { name, namespace, repository, chart, version, values, set } = written;
      const location = repository ? chart : resolve(stack.directory, String(chart));
      // What Terraform knows only after an apply.
      const known = JSON.parse(JSON.stringify({ values, set }).replace(/(?<!\$)\$\{[^}]*\}/g, 'unknown'));
      return { name, namespace, repository, chart: location, version, kube_version: '1.35.0', ...known };
    }),
  );
  const missing = releases.flatMap(({ repository, chart }) => (repository || existsSync(chart) ? [] : basename(chart)));
  if (missing.length > 0) throw new LeftOut(`the charts ${missing.join(', ')} are missing`);
  const helm = stacks.flatMap(({ requiredProviders }) => requiredProviders).find(({ type }) => type === 'helm');
  const configuration = {
    terraform: { required_providers: { helm: helm!.config } },
    data: { helm_template: Object.fromEntries(releases.map((release) => [release.name, release])) },
    output: Object.fromEntries(
      releases.map(({ name }) => [name, { value: workloadsIn(`data.helm_template.${name}.manifest`) }]),
    ),
  };
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'main.tf.json'), JSON.stringify(configuration));
  const folder = { name: 'charts', directory };
  const terraform = new Terraform({}, logFolder);
  const rendered = async () => {
    await terraform.init(folder);
    return terraform.plan(folder);
  };
  const { output_changes = {} } = await rendered().catch((error: Error) => {
    if (!needsDownload(String(error.cause))) throw error;
    throw new LeftOut('the Helm provider or a chart cannot be downloaded');
  });
  return releases.flatMap(({ name, namespace }) => {
    const { after = [] } = output_changes[name] as { readonly after?: readonly Block[] };
    return after.flatMap((object) => podOf(object, namespace));
  });
}

/**
 * Returns a Terraform expression for the workloads in a rendered chart. Terraform parses them, because js-yaml refuses duplicate keys and
 * indentation that Helm accepts.
 *
 * @param manifest Expression for the YAML documents.
 */
export function workloadsIn(manifest: string): string {
  const kinds = 'Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|CronJob';
  const isWorkload = `can(regex("(?m)^kind: *\\\\W?(${kinds})\\\\b", document))`;
  return `\${[for document in split("\\n---\\n", ${manifest}) : yamldecode(document) if ${isWorkload}]}`;
}

/** The pod of a workload, or nothing. */
function podOf(object: Block, namespace: string): readonly Block[] {
  const { kind, metadata, spec } = object as { kind?: string; metadata?: { name: string }; spec?: Workload };
  const template = spec?.jobTemplate?.spec.template ?? spec?.template;
  if (!kind || !template?.spec) return [];
  // The API server leaves out fields without a value.
  const podSpec = JSON.parse(JSON.stringify(template.spec), (_, value) => value ?? undefined);
  return [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: `${kind}-${metadata?.name}`, namespace }, spec: podSpec }];
}

interface Workload {
  readonly template?: { readonly spec?: object };
  readonly jobTemplate?: { readonly spec: { readonly template: { readonly spec: object } } };
}
