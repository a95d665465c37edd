// These lists say where providers store secrets in state: aws 6.46, vault 5.9, kubernetes 3.1 and helm 3.1. Check them when a version changes,
// together with the descriptions of Vault's resources in constructs/vault/internal/kinds.

/** Resources that create a secret and store it. */
export const secretResources: ReadonlySet<string> = new Set([
  'aws_appsync_api_key',
  'aws_grafana_workspace_api_key',
  'aws_grafana_workspace_service_account_token',
  'aws_iam_access_key',
  'aws_iam_service_specific_credential',
  'aws_iam_user_login_profile',
  'kubernetes_token_request_v1',
]);

/** Data sources that read a secret. */
export const secretData =
  /^(vault_.*(credentials|creds|access_token|secret_id|service_account_token)|vault_kv_secret(_v2)?|vault_generic_secret|vault_transit_decrypt|vault_transform_decode|aws_eks_cluster_auth|aws_kms_secrets?|aws_secretsmanager_secret_version|aws_secretsmanager_random_password|aws_ssm_parameters?\w*|aws_(ecr|ecrpublic|codeartifact)_authorization_token|aws_redshift\w*_credentials|aws_api_gateway_api_key|kubernetes_secret(_v1)?)$/;

/** Arguments for secrets that {@link secretName} does not match. */
export const secretArguments: Readonly<Record<string, readonly string[]>> = {
  aws_api_gateway_api_key: ['value'],
  aws_elasticache_user: ['passwords'],
  aws_kms_ciphertext: ['plaintext'],
  aws_kms_external_key: ['key_material_base64'],
  aws_kms_replica_external_key: ['key_material_base64'],
  aws_secretsmanager_secret_version: ['secret_string', 'secret_binary'],
  aws_ssm_parameter: ['value', 'insecure_value'],
  aws_transfer_host_key: ['host_key_body'],
  aws_transfer_server: ['host_key'],
  aws_vpn_connection: ['tunnel1_preshared_key', 'tunnel2_preshared_key'],
  helm_release: ['set_sensitive'],
  kubernetes_secret: ['data', 'binary_data'],
  kubernetes_secret_v1: ['data', 'binary_data'],
};

/**
 * Matches names of secrets, as Terraform and charts write them. It does not match write-only arguments (`password_wo`), or references such as
 * `secretName`, `secretKey` and `existingSecret`.
 */
export const secretName =
  /(password|passphrase|bindpass|private_?key|access_?key|api_?key|client_?secret|pem_bundle|pem_json|certificate_key|client_key|tls_key|service_account_json)$|(^|_)(secret|secret_key|secret_id|token|jwt|eab_key|credentials)$/i;
