import { createHash } from 'node:crypto';

/** What the program declares inside the Vault of an environment. It contains no secrets. */
export interface Declared {
  readonly environment: string;
  /** {@link fingerprint} of each policy, by name. Empty if only Terraform can compute its text. */
  readonly policies: Readonly<Record<string, string>>;
  /** Roles by name, for the path of each auth method. A role outside the method's first folder has its path: `users/al`. */
  readonly logins: Readonly<Record<string, Readonly<Record<string, Role>>>>;
  /** Age at which a secret is overdue, by the path of its metadata. */
  readonly rotationDays: Readonly<Record<string, number>>;
  /** All KV secrets, with the names of their fields. @default - none */
  readonly secrets?: readonly (SecretPlace & { readonly fields: readonly string[] })[];
  /** Authorities that sign for roles, with the longest lifetime of these roles. @default - none */
  readonly issuers?: readonly { readonly mount: string; readonly name: string; readonly longestSeconds: number }[];
}

/** Mount of a KV secret, and its path in that mount. */
export interface SecretPlace {
  readonly mount: string;
  readonly name: string;
}

/** A secret with `autoRotate`. */
export interface RotatedSecret extends SecretPlace {
  readonly fields: Readonly<Record<string, string>>;
  /** The fields, as its label `fields` has them. */
  readonly label: string;
  readonly days: number;
}

/** Secrets of the rotation job, by the role that can write them. */
export type Rotations = Readonly<Record<string, readonly RotatedSecret[]>>;

/** Policies that Vault creates. The last one exists from Vault 2.0 on. */
export const builtInPolicies = ['root', 'default', 'default-ceiling'];

/** A role, or a GitHub team with its policies. */
export type Role = Tokens | { readonly value: string };

/** Settings of a role, as Vault reports them. Times are in seconds, and 0 if they are not set. */
interface Tokens {
  readonly token_policies: readonly string[];
  readonly token_ttl: number;
  readonly token_max_ttl: number;
  readonly token_period: number;
}

/** Checksum of a policy. It ignores the accessors of auth methods in templates, because Vault generates them. */
export function fingerprint(policy: string): string {
  const text = policy.trim().replace(/(?<=identity\.entity\.aliases\.)(\$\{[^}]*\}|[\w-]+)/g, '');
  return createHash('sha256').update(text).digest('hex');
}
