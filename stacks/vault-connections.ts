import type { Environment } from '../config/environment';
import { vaultResources } from '../constructs/vault/internal/kinds/lookup';
import type { Arguments, Call } from '../constructs/vault/internal/kinds/resource';
import { hasInterfaceEndpoints, vaultIsOffline } from './network-stack';

/** A host outside the cluster that Vault calls by HTTPS. */
export interface VaultConnection {
  readonly host: string;
  /** What fails without it. */
  readonly purpose: string;
  /** `outboundCidrs`: it works only if these have the host's addresses. */
  readonly way: 'VPC endpoint' | 'internet' | 'outboundCidrs' | 'closed';
}

const hostOf = (url: unknown) => (URL.canParse(String(url)) ? new URL(String(url)).host : String(url));

/** Types of the Terraform resources that make Vault call a host outside the cluster. */
export const callingTypes: readonly string[] = [...vaultResources]
  .flatMap(([type, { calls }]) => (calls ? type : []))
  .sort();

/** Connections that the servers need, whatever is inside Vault. */
export function serverConnections(environment: Environment): readonly VaultConnection[] {
  const at = (service: string) => `${service}.${environment.region}.amazonaws.com`;
  return withWays(environment, [
    { address: at('kms'), purpose: 'unsealing' },
    { address: at('sts'), purpose: "Vault's own IAM role" },
    { address: at('s3'), purpose: 'audit logs and snapshots' },
  ]);
}

/** Connections that a Terraform resource inside Vault needs. */
export function connectionsOf(environment: Environment, type: string, config: Arguments): readonly VaultConnection[] {
  return withWays(environment, vaultResources.get(type)?.calls?.(config) ?? []);
}

function withWays(environment: Environment, calls: readonly Call[]): readonly VaultConnection[] {
  const { region, vault } = environment;
  const offline = vaultIsOffline(environment);
  const endpoints = [
    ...(hasInterfaceEndpoints(environment) ? [`kms.${region}`, `sts.${region}`] : []),
    ...(vault.s3AndIamEndpoints ? [`s3.${region}`, 'iam'] : []),
  ].map((service) => `${service}.amazonaws.com`);
  const open = vault.outboundCidrs.includes('0.0.0.0/0') ? 'internet' : 'outboundCidrs';
  const otherwise = offline ? 'closed' : open;
  return calls.map(({ address, purpose }) => ({
    host: hostOf(address),
    purpose,
    way: endpoints.includes(hostOf(address)) ? 'VPC endpoint' : otherwise,
  }));
}
