import { basename } from 'node:path';
import { settings } from '../../checks/guardrails/rules/helm-values';
import { charts as allCharts } from '../../config/versions';
import type { Chart } from '../../constructs/platform/chart';
import { imageName, locateImage } from '../../constructs/platform/image';
import { callingTypes, connectionsOf, serverConnections } from '../../stacks/vault-connections';
import { customResources } from '../../synth/custom-resources';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import type { EnvironmentContext } from '../context';
import { requireOwnVault } from '../own-vault';

/** Returns the hosts outside the cluster that Vault calls by HTTPS. @throws UserError for an existing Vault. */
export function vaultConnections({
  environment,
  stacks,
}: Pick<EnvironmentContext, 'environment' | 'stacks'>): ReturnType<typeof serverConnections> {
  requireOwnVault(environment, 'Its owner decides what it can connect to.');
  const inside = stacks
    .flatMap((stack) => callingTypes.flatMap((type) => stack.resources(type)))
    .flatMap(({ type, config }) => connectionsOf(environment, type, config));
  return [...serverConnections(environment), ...inside];
}

/** Returns the Kubernetes objects of all tenants. */
export function tenantObjects(stacks: readonly SynthesizedStack[]): ReturnType<typeof customResources> {
  return customResources(stacks.filter(({ part }) => part.startsWith('tenant-')));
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
