import { loadProject } from '../../synth/load-project';
import { pipelineEnvironments } from '../../toolkit/deploy/ci/environments';
import { chartsOf, imagesOf, tenantObjects, vaultConnections } from '../../toolkit/review/list';
import { environmentContext } from '../context';

/** Prints the environments that pipelines deploy, in the order in which they are applied. */
export function environments({ json }: { readonly json?: boolean }): void {
  const names = pipelineEnvironments(loadProject());
  console.log(json ? JSON.stringify(names) : names.join('\n'));
}

/** Prints one image a line, as its publisher names it. */
export function images(name: string): void {
  const { stacks, environment } = environmentContext(name);
  console.log(imagesOf(stacks, environment.images.mirror).join('\n'));
}

/** Prints one chart a line, as arguments of `helm pull`. */
export function charts(name: string): void {
  for (const { repository, name: chart, version } of chartsOf(environmentContext(name).stacks)) {
    const source = repository.startsWith('oci:') ? `${repository}/${chart}` : `${chart} --repo ${repository}`;
    console.log(`${source} --version ${version}`);
  }
}

/** Prints one line for each host outside the cluster that Vault calls by HTTPS: the way, the host, and what needs it. */
export function connections(name: string): void {
  const all = vaultConnections(environmentContext(name));
  const width = Math.max(...all.map(({ host }) => host.length));
  const lines = all.map(({ way, host, purpose }) => `${way.padEnd(13)}  ${host.padEnd(width)}  ${purpose}`);
  console.log([...new Set(lines)].join('\n'));
}

/** Prints the Kubernetes objects of all tenants, for kubectl. */
export function objects(name: string): void {
  const items = tenantObjects(environmentContext(name).stacks);
  console.log(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, 2));
}
