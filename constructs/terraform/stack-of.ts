import { TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';

/** Like `TerraformStack.of`, but returns undefined outside a stack. */
export function stackOf(construct: IConstruct): TerraformStack | undefined {
  return construct.node.scopes.filter(TerraformStack.isStack).at(-1);
}
