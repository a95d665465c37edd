import { TerraformResource, type TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';
import { Delivery } from '../constructs/delivery/delivery';
import { type Identity, identityOf } from '../constructs/terraform/identity';
import { Workload } from '../constructs/vault/workload';
import { inputsOf, ResourceReader } from './resource-reader';

/**
 * Finds objects of Vault that two constructs would create under the same name, and mounts inside other mounts.
 *
 * Terraform cannot find the former, because the constructs may be in different states: the last apply would win. Vault refuses the
 * latter.
 *
 * @param stacks All stacks of one environment with a Vault provider.
 * @returns A sentence for each mistake.
 */
export function namesTakenTwice(stacks: readonly TerraformStack[]): string[] {
  const labels = new Map<string, string>();
  const taken = new Map<string, IConstruct[]>();
  for (const [node, { id, label }] of stacks.flatMap(claimsIn)) {
    const name = labels.get(id) ?? label;
    labels.set(id, name);
    taken.set(name, [...(taken.get(name) ?? []), node]);
  }
  const shared = [...taken].filter(([, nodes]) => nodes.length > 1);
  // The settings of a mount are shared whenever the mount is.
  const main = shared.filter(([name]) => !name.startsWith('object '));
  const twice = (main.length > 0 ? main : shared).map(
    ([name, nodes]) =>
      `${places(nodes)} are both the ${name}. Give each its own, for example with the tenant in front.`,
  );
  const nested = [...taken].flatMap(([name, nodes]) =>
    mountsAbove(name)
      .filter((above) => taken.has(above))
      .map(
        (above) =>
          `${places(nodes)}, the ${name}, would be inside ${places(taken.get(above)!)}, the ${above}, which Vault refuses. ` +
          'Move one of them, for example beside the other.',
      ),
  );
  return [...twice, ...nested];
}

function places(nodes: readonly IConstruct[]): string {
  return nodes
    .map(({ node }) => node.path)
    .sort()
    .join(' and ');
}

const MOUNT = /^((?:mount|auth method) ')(.*)'$/;

/** Names of the mounts above one: for `mount 'a/b/c'`, `mount 'a/b'` and `mount 'a'`. */
function mountsAbove(name: string): readonly string[] {
  const [, kind, path] = MOUNT.exec(name) ?? [];
  if (path === undefined) return [];
  const segments = path.split('/');
  return segments.slice(1).map((_, index) => `${kind}${segments.slice(0, index + 1).join('/')}'`);
}

/** Returns kind and name of the object that a construct creates, such as `policy 'shop'`. It resolves no tokens. */
export function nameInVault(node: IConstruct): string | undefined {
  return node instanceof TerraformResource ? identityOf(inputsOf(node))?.label : undefined;
}

type Claim = readonly [IConstruct, Pick<Identity, 'id' | 'label'>];

function claimsIn(stack: TerraformStack): readonly Claim[] {
  const reader = new ResourceReader(stack);
  return stack.node.findAll().flatMap((node): Claim[] => {
    const label = nameInCluster(node);
    if (label) return [[node, { id: label, label }]];
    // Terraform gets no block for a resource that has moved to another.
    if (!(node instanceof TerraformResource) || Reflect.get(node, '_hasMoved')) return [];
    const identity = reader.identityOf(node);
    return identity && !isCall(node) ? [[node, identity]] : [];
  });
}

/** An endpoint that is neither read nor deleted, such as `sys/leases/tidy`, has no owner. */
function isCall(resource: TerraformResource): boolean {
  return ['disableReadInput', 'disableDeleteInput'].every((input) => Reflect.get(resource, input) === true);
}

function nameInCluster(node: IConstruct): string | undefined {
  if (node instanceof Delivery) return `Kubernetes Secret '${node.workload.namespace}/${node.secret}'`;
  if (node instanceof Workload) return `workload with the service account '${node.namespace}/${node.serviceAccount}'`;
  return undefined;
}
