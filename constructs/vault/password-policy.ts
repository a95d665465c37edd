import { PasswordPolicy as PasswordPolicyResource } from '@cdktf/provider-vault/lib/password-policy';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../formats';
import { checkProps, type PropSchemas } from '../props';
import { newName } from './arguments';

export interface PasswordPolicyProps {
  /** Number of characters of a password: at most 100, and enough for 128 bits of entropy. With the default characters, that is at least 22. */
  readonly length: number;
  /** Sets of characters, such as `'0123456789'`. Each password has at least one character of each set. @default - lower case, upper case and digits */
  readonly characters?: readonly string[];
}

const ALPHANUMERIC = ['abcdefghijklmnopqrstuvwxyz', 'ABCDEFGHIJKLMNOPQRSTUVWXYZ', '0123456789'];

const schema = z
  .strictObject({
    length: z.int().max(100),
    characters: z
      .array(
        text(
          /^[!#-&(-[\]-_a-z|}~]+$/,
          'safe in the statements of databases. Use ASCII characters, but no blanks, quotes, backslashes or opening braces.',
        ),
      )
      .min(1, { abort: true })
      .exactOptional(),
  } satisfies PropSchemas<PasswordPolicyProps>)
  .refine((props) => props.length >= (props.characters?.length ?? 0) && entropy(props) >= 128, {
    path: ['length'],
    error: ({ input }) => {
      const props = input as PasswordPolicyProps;
      return `${props.length} characters have ${Math.floor(entropy(props))} bits of entropy. Use a longer password or more characters, for at least 128 bits.`;
    },
  });

/**
 * Rules for the passwords that Vault generates, for systems that accept only some.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/password-policies
 * @example
 * const passwordPolicy = new PasswordPolicy(scope, 'shop-alphanumeric', { length: 32 });
 */
export class PasswordPolicy extends Construct {
  readonly policyName: string;
  /** The Terraform resource, for `dependsOn`. */
  readonly resource: PasswordPolicyResource;

  constructor(scope: Construct, name: string, props: PasswordPolicyProps) {
    super(scope, newName(scope, name));
    checkProps(this, schema, props);
    this.policyName = name;
    this.resource = new PasswordPolicyResource(this, 'Resource', {
      name,
      policy: passwordRules(props.length, props.characters ?? ALPHANUMERIC),
    });
  }
}

/** In bits. */
function entropy({ length, characters = ALPHANUMERIC }: PasswordPolicyProps): number {
  return length * Math.log2(new Set(characters.join('')).size);
}

/** Returns the text of a policy that requires one character of each set. */
export function passwordRules(length: number, characters: readonly string[]): string {
  const rules = characters.map(
    (charset) => `rule "charset" {\n  charset   = ${JSON.stringify(charset)}\n  min-chars = 1\n}\n`,
  );
  return [`length = ${length}\n`, ...rules].join('\n');
}
