const engine = (type: string, argument = 'path', resource = `vault_${type}_secret_backend`) => ({
  resource,
  type,
  argument,
  isAuth: false,
});
const authMethod = (type: string) => ({ resource: `vault_${type}_auth_backend`, type, argument: 'path', isAuth: true });

/** The resources of the provider that mount one type. A test compares the list with the provider's schema. */
export const dedicatedMounts = [
  ...['aws', 'azure', 'consul', 'gcp', 'kmip', 'kubernetes', 'ldap', 'rabbitmq'].map((type) => engine(type)),
  engine('ad', 'backend'),
  engine('nomad', 'backend'),
  engine('terraform', 'backend', 'vault_terraform_cloud_secret_backend'),
  engine('database', 'path', 'vault_database_secrets_mount'),
  ...['gcp', 'github', 'jwt', 'ldap', 'oci', 'okta', 'saml'].map(authMethod),
];
