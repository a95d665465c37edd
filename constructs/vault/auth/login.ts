import { TerraformStack } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, constructId, newId, type PropSchemas } from '../../props';
import { addDependency } from '../../terraform/construct-dependencies';
import { checkArgument } from '../arguments';
import { vaultName } from '../formats';
import { aPrincipal, type Principal } from '../principal';
import type { AuthMethod } from './auth-method';
import { lifetimeSchema, type TokenArguments, type TokenLifetime, tokenLifetime } from './token-lifetime';

export interface LoginProps {
  /** Construct ID. Give one if a principal has two logins of the same class. @default - the name of the class without `Login` */
  readonly id?: string;
  /** Name of the role, which the client sends. @default - the name of the principal */
  readonly role?: string;
  /** Lifetime of the tokens. @default - an hour, renewable up to eight hours */
  readonly token?: TokenLifetime;
  /** Whether tokens also have Vault's policy `default`, which lets them renew and revoke themselves. @default true */
  readonly defaultPolicy?: boolean;
}

export const loginSchemas = {
  id: constructId.exactOptional(),
  role: vaultName.exactOptional(),
  token: lifetimeSchema.exactOptional(),
  defaultPolicy: z.boolean().exactOptional(),
} satisfies PropSchemas<LoginProps>;

/** Attaches the policy of a principal to a role of an auth method. Each kind of login defines who gets the role. */
export abstract class Login extends Construct {
  /** Name of the role, which the client sends. */
  readonly role: string;
  /** Arguments that the roles of all auth methods have in common. */
  protected readonly tokens: TokenArguments & { tokenPolicies: string[]; tokenNoDefaultPolicy: boolean };

  /** @param kind Construct ID if the props have none. */
  constructor(
    principal: Principal,
    kind: string,
    schema: z.ZodType,
    props: LoginProps & { readonly auth?: AuthMethod },
    defaultToken: TokenLifetime = {},
  ) {
    checkArgument(`${kind}Login`, 'principal', aPrincipal, principal);
    super(principal, newId(principal, props?.id ?? kind));
    checkProps(this, schema, props);
    const { auth, role = principal.policyName, token = defaultToken, defaultPolicy = true } = props;
    this.role = role;
    this.tokens = {
      tokenPolicies: [principal.policyName],
      tokenNoDefaultPolicy: !defaultPolicy,
      ...tokenLifetime(this, token),
    };
    if (auth && TerraformStack.of(auth) === TerraformStack.of(principal)) addDependency(this, auth);
  }
}
