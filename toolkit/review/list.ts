import { basename } from 'node:path';
import { settings } from '../../checks/guardrails/rules/helm-values';
import { charts as allCharts } from '../../config/versions';
import type { Chart } from '../../constructs/platform/chart';
import { imageName, locateImage } from '../../constructs/platform/image';
import { callingTypes, connectionsOf, serverConnections } from '../../stacks/vault-connections';
import { customResources } from '../../synth/custom-resources';
import { loadProject } from '../../synth/load-project';
import { synthesizeOne } from '../../synth/synthesize';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { pipelineEnvironments } from '../deploy/ci/environments';
import { requireOwnVault } from '../own-vault';

/** Prints the environments that pipelines deploy, in the order in which they are applied. */
export function environments({ json }: { readonly json?: boolean }): void {
  const names = pipelineEnvironments(loadProject());
  console.log(json ? JSON.stringify(names) : names.join('\n'));
}

/** Prints one image a line, as its publisher names it. */
export function images(name: string): void {
  const { stacks, environment } = synthesizeOne(name);
  console.log(imagesOf(stacks, environment.images.mirror).join('\n'));
}

/** Prints one chart a line, as arguments of `helm pull`. */
export function charts(name: string): void {
  for (const { repository, name: chart, version } of chartsOf(synthesizeOne(name).stacks)) {
    const source = repository.startsWith('oci:') ? `${repository}/${chart}` : `${chart} --repo ${repository}`;
    console.log(`${source} --version ${version}`);
  }
}

/** Prints one line for each host outside the cluster that Vault calls by HTTPS: the way, the host, and what needs it. */
export function connections(name: string): void {
  const { stacks, environment } = synthesizeOne(name);
  requireOwnVault(environment, 'Its owner decides what it can connect to.');
  const inside = stacks
    .flatMap((stack) => callingTypes.flatMap((type) => stack.resources(type)))
    .flatMap(({ type, config }) => connectionsOf(environment, type, config));
  const all = [...serverConnections(environment), ...inside];
  const width = Math.max(...all.map(({ host }) => host.length));
  const lines = all.map(({ way, host, purpose }) => `${way.padEnd(13)}  ${host.padEnd(width)}  ${purpose}`);
  console.log([...new Set(lines)].join('\n'));
}

/** Prints the Kubernetes objects of all tenants, for kubectl. */
export function objects(name: string): void {
  const items = customResources(synthesizeOne(name).stacks.filter(({ part }) => part.startsWith('tenant-')));
  console.log(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, 2));
}

/** Names of the container images in stacks, without the mirror in front. Applications in the account's own registry need no download. */
export function imagesOf(stacks: readonly SynthesizedStack[], mirror?: string): readonly string[] {
  const found = stacks.flatMap((stack) => {
    const isOwn = (image: string) =>
      stack.part.startsWith('tenant-') && image.startsWith(`${stack.environment.account}.dkr.ecr.`);
    return stack
      .allResources()
      .flatMap(imagesIn)
      .filter((image) => !isOwn(image));
  });
  const prefix = locateImage({ repository: '', tag: '' }, { mirror }).repository;
  return [...new Set(found.map((image) => (image.startsWith(prefix) ? image.slice(prefix.length) : image)))].sort();
}

function imagesIn(element: SynthesizedElement): readonly string[] {
  if (element.type !== 'helm_release' && !element.type.startsWith('kubernetes_')) return [];
  const found = settings(element);
  return found.flatMap(({ path, name, value }) => {
    if (name === 'image') return String(value);
    // Charts have the values image.repository and image.tag.
    if (!/image\.repository$/i.test(path)) return [];
    if (found.some((one) => one.path === `${path.split('.')[0]}.enabled` && one.value === false)) return [];
    const beside = (setting: string) => found.find((one) => one.path === path.replace(/repository$/, setting))?.value;
    const repository = [beside('registry'), value].filter(Boolean).join('/');
    return imageName({ repository, tag: String(beside('tag')) });
  });
}

/** Charts of the table of versions that stacks install, in the versions of their releases. */
export function chartsOf(
  stacks: readonly SynthesizedStack[],
): readonly Pick<Chart, 'repository' | 'name' | 'version'>[] {
  const releases = stacks.flatMap((stack) => stack.resources('helm_release'));
  const installed = Object.values(allCharts).flatMap(({ repository, name }) =>
    releases
      // The chart of a release is a name, or a path in the folder of charts.
      .filter(({ config }) => [name, `${name}-${config['version']}.tgz`].includes(basename(String(config['chart']))))
      .map(({ config }) => ({ repository, name, version: String(config['version']) })),
  );
  // The chart of Vault is installed twice, with other images.
  return [...new Map(installed.map((chart) => [`${chart.name} ${chart.version}`, chart])).values()];
}
