import { dependable, TerraformResource } from 'cdktf';
import type { IConstruct } from 'constructs';

/**
 * Makes each resource of a construct depend on every resource of the constructs given to its `node.addDependency`. CDKTF itself ignores
 * such dependencies. Call it from an aspect of the stack.
 */
export function applyConstructDependencies(node: IConstruct): void {
  if (!(node instanceof TerraformResource)) return;
  const awaited: string[] = [];
  for (const scope of node.node.scopes) {
    for (const dependency of scope.node.dependencies) {
      for (const one of dependency.node.findAll()) {
        if (one instanceof TerraformResource && one !== node) awaited.push(dependable(one));
      }
    }
  }
  if (awaited.length > 0) node.dependsOn = [...new Set([...(node.dependsOn ?? []), ...awaited])];
}
