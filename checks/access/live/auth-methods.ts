/** The endpoints of an auth method that assign policies to logins. Paths are relative to its mount. */
interface AuthMethod {
  /** Folders with roles, users, groups or certificates. */
  readonly folders: readonly string[];
  /** Path of its configuration. It must return no credentials. @default - none is read */
  readonly config?: string;
}

const roles = { folders: ['role'] };
const configuredRoles = { ...roles, config: 'config' };
const directory = { folders: ['groups', 'users'], config: 'config' };

/** The built-in auth methods of Vault, by type. @see https://developer.hashicorp.com/vault/api-docs/auth */
export const authMethods: ReadonlyMap<string, AuthMethod> = new Map(
  Object.entries({
    alicloud: roles,
    approle: roles,
    aws: roles,
    azure: roles,
    cert: { folders: ['certs'] },
    cf: { folders: ['roles'] },
    gcp: roles,
    github: { folders: ['map/teams', 'map/users'], config: 'config' },
    jwt: configuredRoles,
    kerberos: { folders: ['groups'], config: 'config/ldap' },
    kubernetes: configuredRoles,
    ldap: directory,
    oci: roles,
    oidc: configuredRoles,
    okta: directory,
    pcf: { folders: ['roles'] },
    radius: { folders: ['users'], config: 'config' },
    saml: roles,
    scep: roles,
    spiffe: roles,
    token: { folders: ['roles'] },
    userpass: { folders: ['users'] },
  }),
);
