import type { KubernetesObject } from '../constructs/platform/custom-resources';
import { readValues } from '../constructs/platform/values-text';
import type { SynthesizedStack } from './synthesized-stack';
import { type Block, blocks, texts } from './terraform-json';

/** Custom resources that stacks install with Helm. @param only Leaves out releases whose text does not match, which saves time. */
export function customResources(stacks: readonly SynthesizedStack[], only = /./): readonly Block[] {
  return stacks
    .flatMap((stack) => stack.resources('helm_release'))
    .flatMap(({ config }) => texts(config['values']))
    .filter((values) => only.test(values))
    .flatMap((values) => blocks(readValues(values)))
    .flatMap(({ resources }) => blocks(resources))
    .filter(({ kind }) => kind);
}

/** Kubernetes objects that Argo CD applies, and not Terraform. */
export interface ArgoObjects {
  /** Name of the application. */
  readonly argoApplication: string;
  readonly namespace: string;
  readonly resources: readonly KubernetesObject[];
}

/** Applications of Argo CD that stacks declare. */
export function argoApplications(stacks: readonly SynthesizedStack[]): readonly ArgoObjects[] {
  return stacks
    .flatMap((stack) => texts(Object.values(stack.locals.config)))
    .filter((text) => text.startsWith('argoApplication: '))
    .map((text) => readValues(text)[0] as ArgoObjects);
}
