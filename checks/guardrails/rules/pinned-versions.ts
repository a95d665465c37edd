import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { isLiteral, type Leaf } from '../../../synth/terraform-json';
import type { Finding, Guardrail } from '../guardrail';
import { helmValues, settings } from './helm-values';

export const pinnedVersions: Guardrail = {
  id: 'SR-PIN-01',
  title: 'Charts have one exact version, and images have a digest or a tag other than latest',
  why: 'Otherwise, an apply can deploy a version that nobody reviewed.',
  sameAs: ['CKV_K8S_14'],
  check: (stack) => [
    ...stack
      .resources('helm_release')
      .filter(({ config }) => !isFolder(config['chart']) && !/^v?\d+\.\d+\.\d+/.test(String(config['version'])))
      .map((at) => ({ at, fix: 'Set version to one exact version of the chart.' })),
    ...stack.allResources().flatMap(unpinnedImages),
  ],
};

/** A chart in a folder is pinned by the commit that contains it. */
function isFolder(chart: unknown): boolean {
  return typeof chart === 'string' && /^(\.|\/|\$\{path\.)/.test(chart);
}

function unpinnedImages(at: SynthesizedElement): readonly Finding[] {
  if (at.type === 'helm_release' && !helmValues(at)) {
    return [{ at, fix: 'Write the values as YAML or JSON, so that guardrails can check them.' }];
  }
  if (at.type !== 'helm_release' && !at.type.startsWith('kubernetes_')) return [];
  return settings(at)
    .filter(isUnpinned)
    .map(({ path }) => ({ at, fix: `Set ${path} to a version or a digest.` }));
}

function isUnpinned({ path, name, value }: Leaf): boolean {
  if (name === 'image') return !isLiteral(value) || !/(@sha256:|:(?!latest$)[^/:]+$)/.test(value);
  // Charts have the values image.repository and image.tag.
  return /image\.tag$/i.test(path) && (!isLiteral(value) || value === 'latest');
}
