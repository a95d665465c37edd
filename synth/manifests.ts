import { dump } from 'js-yaml';
import type { Environment } from '../config/environment';
import { argoCd, syncPolicy, thisCluster } from '../constructs/platform/argo-cd';
import type { KubernetesObject } from '../constructs/platform/custom-resources';
import { application } from '../constructs/platform/kinds/application';
import { UserError } from '../constructs/user-error';
import { type ArgoObjects, argoApplications } from './custom-resources';
import type { SynthesizedStack } from './synthesized-stack';

/** First line of every file. */
export const manifestHeader = '# Written by `npm start`. Change the tenant instead.\n';

/** Argo CD applies in this order, and waits until all objects of a wave are healthy. Objects of other kinds are in wave 0. */
const waves: Readonly<Record<string, number>> = { ServiceAccount: -2, SecretStore: -2, ExternalSecret: -1 };

/**
 * Returns the files of `manifests/` by path: what Argo CD applies in each environment. Its root application reads the files in
 * `manifests/<environment>`. Each of them is an application, with its objects in the folder of the same name.
 *
 * @throws UserError if two applications of an environment have the same name.
 */
export function manifestsOf(
  environments: readonly Environment[],
  stacks: readonly SynthesizedStack[],
): Readonly<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const { name: environment, gitops } of environments) {
    if (!gitops) continue;
    for (const one of argoApplications(stacks.filter((stack) => stack.environment.name === environment))) {
      const folder = `manifests/${environment}/${one.argoApplication}`;
      if (files[`${folder}.yaml`]) {
        throw new UserError(`${environment} has two applications '${one.argoApplication}'. Rename one of them.`);
      }
      files[`${folder}.yaml`] = manifestHeader + textOf(applicationOf(one, gitops.repository, folder));
      for (const object of one.resources) {
        const file = `${folder}/${object.kind.toLowerCase()}.yaml`;
        files[file] = `${files[file] ? `${files[file]}---\n` : manifestHeader}${textOf(inWave(object))}`;
      }
    }
  }
  return files;
}

function applicationOf({ argoApplication: name, namespace }: ArgoObjects, repoURL: string, path: string): object {
  const { object } = application(name, {
    // The project limits what the application can change.
    project: namespace,
    source: { repoURL, path, targetRevision: 'HEAD' },
    destination: { server: thisCluster, namespace },
    syncPolicy,
  }).in(argoCd);
  // Without it, the objects of a removed application would stay.
  return { ...object, metadata: { ...object.metadata, finalizers: ['resources-finalizer.argocd.argoproj.io'] } };
}

function inWave(object: KubernetesObject): KubernetesObject {
  const wave = waves[object.kind];
  if (wave === undefined) return object;
  const annotations = { 'argocd.argoproj.io/sync-wave': String(wave) };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

function textOf(object: object): string {
  return dump(JSON.parse(JSON.stringify(object, withoutEmpty)), { lineWidth: -1, quoteStyle: 'double' });
}

/** Kubernetes does not keep empty lists and annotations, so Argo CD would find a difference. */
function withoutEmpty(key: unknown, value: unknown): unknown {
  const empty = Array.isArray(value)
    ? value.length === 0
    : key === 'annotations' && Object.keys(value as object).length === 0;
  return empty ? undefined : value;
}
