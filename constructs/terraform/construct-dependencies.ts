import {
  Annotations,
  Aspects,
  dependable,
  type IAspect,
  TerraformDataSource,
  TerraformModule,
  TerraformResource,
} from 'cdktf';
import type { IConstruct, IDependable } from 'constructs';
import { stackOf } from './stack-of';

const aspect: IAspect = { visit: applyConstructDependencies };

/** What an earlier visit has added to `dependsOn`. A test may synthesize twice, and a stack may have an aspect of its own. */
const added = new WeakMap<IConstruct, ReadonlySet<string>>();

/** Makes `node.addDependency` work in the stack of `construct`, for all of its constructs. Every construct of Strongroom calls it. */
export function enableConstructDependencies(construct: IConstruct): void {
  const stack = stackOf(construct);
  if (stack && !Aspects.of(stack).all.includes(aspect)) Aspects.of(stack).add(aspect);
}

/** Makes Terraform create the resources of `construct` after those of `dependencies`, in any `TerraformStack`. */
export function addDependency(construct: IConstruct, ...dependencies: readonly IDependable[]): void {
  enableConstructDependencies(construct);
  construct.node.addDependency(...dependencies);
}

/** Like {@link addDependency}, for a construct that is looked up at synthesis. It adds nothing that is a dependency already. */
export function addLateDependency(construct: IConstruct, find: () => IConstruct | undefined): void {
  enableConstructDependencies(construct);
  const visit = (node: IConstruct) => {
    const found = node === construct ? find() : undefined;
    if (!found || construct.node.dependencies.some((one) => found.node.scopes.includes(one))) return;
    construct.node.addDependency(found);
  };
  Aspects.of(construct).add({ visit });
}

/**
 * Makes each resource and module of a construct depend on those of the constructs given to its `node.addDependency`. CDKTF itself ignores
 * such dependencies. A data source waits only for its own dependencies, because Terraform then cannot read it at plan.
 */
export function applyConstructDependencies(node: IConstruct): void {
  if (!isApplied(node) && !(node instanceof TerraformDataSource)) return;
  const awaited = (isApplied(node) ? node.node.scopes : [node]).flatMap(awaitedBy).map(dependable);
  if (awaited.length === 0) return;
  const earlier = added.get(node);
  node.dependsOn = [...(node.dependsOn ?? []).filter((one) => !earlier?.has(one)), ...awaited];
  added.set(node, new Set(awaited));
}

/** Leaves out the resources of `scope` itself, which would wait for each other. */
function awaitedBy(scope: IConstruct): readonly (TerraformResource | TerraformModule)[] {
  return scope.node.dependencies
    .filter((dependency) => isInSameStack(scope, dependency))
    .flatMap((dependency) => dependency.node.findAll().filter(isApplied))
    .filter((one) => !one.node.scopes.includes(scope));
}

/** `depends_on` cannot name a resource of another state. Warns if nothing else gives the order. */
function isInSameStack(scope: IConstruct, dependency: IConstruct): boolean {
  const [here, there] = [stackOf(scope), stackOf(dependency)];
  if (here === there) return true;
  if (here && there && !here.dependsOn(there)) {
    const warning = `${dependency.node.path} is in another stack, so node.addDependency has no effect. Call addDependency on the stack '${here.node.id}'.`;
    if (!scope.node.metadata.some(({ data }) => data === warning)) Annotations.of(scope).addWarning(warning);
  }
  return false;
}

function isApplied(node: IConstruct): node is TerraformResource | TerraformModule {
  return node instanceof TerraformResource || node instanceof TerraformModule;
}
