import type { Guardrail } from '../guardrail';

export const noKubernetesManifest: Guardrail = {
  id: 'SR-K8S-01',
  title: 'Helm charts create custom resources, not kubernetes_manifest',
  why: 'kubernetes_manifest needs the API server and the custom resource definition at plan, so a new environment cannot be planned.',
  check: (stack) =>
    stack
      .resources('kubernetes_manifest')
      .map((at) => ({ at, fix: 'Use the construct CustomResources (constructs/platform/custom-resources.ts).' })),
};
