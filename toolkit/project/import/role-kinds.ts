// Roles as Vault returns them, and as the resources of the provider 5.9 take them.
import { isDeepStrictEqual } from 'node:util';
import { ApproleAuthBackendRole } from '@cdktf/provider-vault/lib/approle-auth-backend-role';
import { AwsAuthBackendRole } from '@cdktf/provider-vault/lib/aws-auth-backend-role';
import { DatabaseSecretBackendRole } from '@cdktf/provider-vault/lib/database-secret-backend-role';
import { JwtAuthBackendRole } from '@cdktf/provider-vault/lib/jwt-auth-backend-role';
import { KubernetesAuthBackendRole } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-role';
import { PkiSecretBackendRole } from '@cdktf/provider-vault/lib/pki-secret-backend-role';
import type { TerraformResource } from 'cdktf';
import type { Construct } from 'constructs';
import type { Data } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { isEmpty } from './adoption';

export interface RoleKind {
  readonly resource: { new (scope: Construct, id: string, config: never): TerraformResource; tfResourceType: string };
  /** Argument with the name of the role. */
  readonly name: string;
  /** Defaults of the provider that are not empty. Null for an argument that is required, and can be empty. */
  readonly defaults: Data;
  /** Fields that Vault generates, or repeats under an older name. */
  readonly derived: readonly string[];
  /** Returns the argument for a field of Vault, where the two differ. */
  readonly convert?: (field: string, value: unknown) => readonly [argument: string, value: unknown] | undefined;
}

const login = (resource: RoleKind['resource'], defaults: Data, more: Partial<RoleKind> = {}): RoleKind => ({
  resource,
  name: 'role_name',
  defaults: { token_type: 'default', ...defaults },
  derived: [
    'bound_cidr_list',
    'bound_cidrs',
    'bound_iam_principal_id',
    'max_ttl',
    'num_uses',
    'period',
    'policies',
    'role_id',
    'ttl',
  ],
  ...more,
});

const jwt = login(
  JwtAuthBackendRole,
  { bound_claims_type: 'string' },
  {
    convert: (field, value) => (field === 'bound_claims' ? [field, claimsOf(value ?? {})] : undefined),
  },
);

const trueInPki =
  `allow_ip_sans allow_localhost allow_wildcard_certificates client_flag enforce_hostnames require_cn server_flag
  use_csr_common_name use_csr_sans`.split(/\s+/);

/** By the type of the mount. An auth method has `auth/` before it. */
export const roleKinds: ReadonlyMap<string, RoleKind> = new Map(
  Object.entries({
    'auth/approle': login(ApproleAuthBackendRole, { bind_secret_id: true }),
    'auth/aws': login(
      AwsAuthBackendRole,
      { auth_type: 'iam', resolve_aws_unique_ids: true },
      {
        name: 'role',
        convert: (field, value) => (/^bound_\w+[^s]$/.test(field) ? [`${field}s`, value] : undefined),
      },
    ),
    'auth/jwt': jwt,
    'auth/kubernetes': login(KubernetesAuthBackendRole, { alias_name_source: 'serviceaccount_uid' }),
    'auth/oidc': jwt,
    database: {
      resource: DatabaseSecretBackendRole,
      name: 'name',
      defaults: { creation_statements: null, credential_type: 'password' },
      derived: [],
    },
    pki: {
      resource: PkiSecretBackendRole,
      name: 'name',
      defaults: {
        ...Object.fromEntries(trueInPki.map((name) => [name, true])),
        ...{
          cn_validations: ['email', 'hostname'],
          key_usage: ['DigitalSignature', 'KeyAgreement', 'KeyEncipherment'],
        },
        ...{ issuer_ref: 'default', key_bits: 2048, key_type: 'rsa' },
        ...{ not_before_duration: '30s', serial_number_source: 'json-csr' },
      },
      derived: ['allow_token_displayname', 'name'],
      convert: (field, value) => {
        // Vault chooses the hash for 0. The provider sends 256.
        if (field === 'signature_bits' && value === 256) return [field, 0];
        if (field === 'not_before_duration') return [field, shortDuration(Number(value))];
        return /^(max_)?ttl$/.test(field) && value ? [field, String(value)] : undefined;
      },
    },
  } satisfies Record<string, RoleKind>),
);

/** Returns the arguments that differ from the defaults of the provider, sorted by name. It takes a role of Vault, or arguments. */
export function argumentsOf({ defaults, derived, convert }: RoleKind, data: Data): Data {
  const entries = Object.entries(data)
    .filter(([field]) => !derived.includes(field))
    .map(
      ([field, value]) =>
        convert?.(field, value) ?? ([field, field === 'token_bound_cidrs' ? withPrefixes(value) : value] as const),
    )
    .filter(([name, value]) => (name in defaults ? !isDeepStrictEqual(value, defaults[name]) : !isEmpty(value)));
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Vault returns a single address without its prefix length, and the provider adds it. */
function withPrefixes(cidrs: unknown): readonly string[] {
  return ((cidrs ?? []) as readonly string[]).map((one) =>
    one.includes('/') ? one : `${one}/${one.includes(':') ? 128 : 32}`,
  );
}

/** The provider joins the values of a claim with commas. */
function claimsOf(claims: object): Data {
  const entries = Object.entries(claims).map(([claim, given]) => {
    const values = [given].flat();
    if (values.length > 0 && values.every((one) => typeof one === 'string' && one === one.trim() && !one.includes(',')))
      return [claim, values.join()];
    throw new UserError(`The provider would change its bound claim ${claim}.`);
  });
  return Object.fromEntries(entries);
}

/** As the provider writes it: `30s`, `1m`, `1h0m30s`. */
function shortDuration(seconds: number): string {
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const full = `${hours ? `${hours}h` : ''}${hours || minutes ? `${minutes}m` : ''}${seconds % 60}s`;
  return full.replace(/m0s$/, 'm').replace(/h0m$/, 'h');
}
