import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';

/** Servers on loopback, in place of those that the stacks name. */
export interface Neighbours {
  readonly aws: string;
  readonly identityProvider: string;
  /** Answers the TokenReview of Kubernetes. */
  readonly kubernetes: string;
  readonly ports: Readonly<Record<'postgresql' | 'redis', number>>;
  /** PEM of the authority of their certificates. */
  readonly ca: string;
}

/** Rewrites the written stack: its state is a file, and Vault calls only `neighbours`. Only its connections change. */
export function placeOnThisMachine({ directory }: SynthesizedStack, neighbours: Neighbours): void {
  const { aws, identityProvider, kubernetes, ports, ca } = neighbours;
  const file = join(directory, 'cdk.tf.json');
  const json = JSON.parse(readFileSync(file, 'utf8'));
  const all = (type: string) => Object.values<typeof json>(json.resource[type] ?? {});
  json.terraform.backend = { local: {} };
  // A relative path begins in the folder of each node.
  for (const { options } of all('vault_audit')) options.file_path = options.file_path.replace('/vault/', '');
  for (const method of all('vault_jwt_auth_backend')) method.oidc_discovery_url = identityProvider;
  // In a pod, Vault reads the CA and its own token from files.
  for (const config of all('vault_kubernetes_auth_backend_config'))
    Object.assign(config, { kubernetes_host: kubernetes, kubernetes_ca_cert: ca, disable_local_ca_jwt: true });
  for (const client of all('vault_aws_auth_backend_client'))
    Object.assign(client, { iam_endpoint: aws, sts_endpoint: aws });
  for (const { postgresql, redis } of all('vault_database_secret_backend_connection')) {
    if (redis) Object.assign(redis, { host: '127.0.0.1', port: ports.redis, ca_cert: ca });
    if (!postgresql) continue;
    postgresql.connection_url = postgresql.connection_url.replace(/@[^/]+/, `@127.0.0.1:${ports.postgresql}`);
    postgresql.tls_ca = ca;
  }
  writeFileSync(file, JSON.stringify(json, null, 2));
}
