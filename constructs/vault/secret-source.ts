import { TerraformStack, TerraformVariable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { notEmpty, text } from '../formats';
import { checkProps, type PropSchemas } from '../props';
import { newName } from './arguments';

export interface SecretSourceProps {
  /** Description of the value, for the person who supplies it. */
  readonly description: string;
  /** Version of the value. The provider sends a write-only value only when its version changes. Increase it to send a new value. @default 1 */
  readonly version?: number;
}

const schema = z.strictObject({
  description: notEmpty,
  version: z.int().min(1).exactOptional(),
} satisfies PropSchemas<SecretSourceProps>);

/** @see https://developer.hashicorp.com/terraform/language/values/variables#declaring-an-input-variable */
const variableName = text(
  /^(?!(source|version|providers|count|for_each|lifecycle|depends_on|locals)$)[a-z][a-z0-9_]*$/,
  'a name for a Terraform variable. Use a-z, 0-9 and _, begin with a letter, and avoid the reserved names such as version.',
);

/** Returns the stack that a new Terraform variable belongs to. @throws Error for a name that it cannot have */
export function stackOfVariable(scope: Construct, name: string): TerraformStack {
  const stack = Construct.isConstruct(scope) ? TerraformStack.of(scope) : scope;
  newName(stack, name, variableName);
  return stack;
}

/**
 * A secret that Terraform sends to Vault and does not store: an ephemeral variable for write-only arguments such as `password_wo`.
 * Terraform refuses any other use.
 *
 * Supply it with `TF_VAR_<name>` at apply. It is null otherwise, so that a plan needs no secret. `strongroom apply` refuses a plan that would send
 * the value without it.
 *
 * @see https://developer.hashicorp.com/terraform/language/manage-sensitive-data/write-only
 * @example
 * // The first apply needs the variable TF_VAR_stock_password.
 * const bootstrapPassword = new SecretSource(scope, 'stock_password', { description: 'First password of vault' });
 */
export class SecretSource {
  readonly version: number;
  private readonly variable: TerraformVariable;

  /** @param name Name of the Terraform variable, unique in its stack. */
  constructor(scope: Construct, name: string, props: SecretSourceProps) {
    const stack = stackOfVariable(scope, name);
    checkProps(stack, schema, props);
    this.version = props.version ?? 1;
    this.variable = new TerraformVariable(stack, name, {
      type: 'string',
      description: props.description,
      sensitive: true,
    });
    this.variable.addOverride('ephemeral', true);
    this.variable.addOverride('default', null);
  }

  /** Value for a write-only argument. */
  get value(): string {
    return this.variable.stringValue;
  }
}
