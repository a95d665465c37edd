import { TerraformVariable } from 'cdktf';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { notEmpty } from '../../formats';
import { checkArgument } from '../arguments';
import { type SecretSourceProps, stackOfVariable } from '../secret-source';

/** Value of a first password that nobody has given. */
export const missingPassword = 'given-to-the-first-apply';

const aDescription = z.strictObject({ description: notEmpty });

/**
 * A first password for Redis, for which the CDKTF binding of the provider has no write-only argument. Terraform's state contains it, so use it for
 * this account alone. Vault changes it in the same apply.
 *
 * Reviews need no password. The first apply and its plan need `TF_VAR_<name>`, because Vault cannot log in with the default.
 *
 * @example
 * const bootstrapPassword = new ThrowAwayPassword(scope, 'carts_password', { description: 'First password of vault' });
 */
export class ThrowAwayPassword {
  private readonly variable: TerraformVariable;

  /** @param name Name of the Terraform variable, unique in its stack. */
  constructor(scope: Construct, name: string, props: Pick<SecretSourceProps, 'description'>) {
    const stack = stackOfVariable(scope, name);
    checkArgument(scope, name, aDescription, props);
    this.variable = new TerraformVariable(stack, name, {
      type: 'string',
      description: props.description,
      default: missingPassword,
      sensitive: true,
    });
  }

  get value(): string {
    return this.variable.stringValue;
  }
}
