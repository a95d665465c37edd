import { PkiSecretBackendRole } from '@cdktf/provider-vault/lib/pki-secret-backend-role';
import { Lazy, Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import { bundle } from '../config/bundles';
import { type Declared, fingerprint } from '../constructs/compliance/declared';
import { escaped, unescaped } from '../constructs/terraform/templates';
import { KvSecret } from '../constructs/vault/engines/kv-secret';
import { Principal } from '../constructs/vault/principal';
import { declaredLogins } from './declared-logins';
import { inputsOf, vaultResourcesIn } from './resource-reader';

/**
 * Files of the compliance job: its program, and what it expects in Vault.
 *
 * @param constructs Called at synthesis, when the policies are complete.
 */
export function complianceFiles(environment: string, constructs: () => readonly IConstruct[]): Record<string, string> {
  const expected = Lazy.stringValue({ produce: () => escaped(JSON.stringify(declaredIn(environment, constructs()))) });
  return { 'job.js': bundle('compliance-job.js'), 'expected.json': expected };
}

/** Returns what constructs declare inside Vault. */
export function declaredIn(environment: string, insideVault: readonly IConstruct[]): Declared {
  const policies: Record<string, string> = {};
  const logins = declaredLogins(insideVault);
  const rotationDays: Record<string, number> = {};
  for (const one of insideVault) {
    if (one instanceof Principal) policies[one.policyName] = fingerprint(unescaped(one.hcl));
    else if (one instanceof KvSecret && one.rotation)
      rotationDays[one.metadataPath] = one.rotation.toSeconds() / 86_400;
  }
  for (const { resource, reader } of vaultResourcesIn(insideVault)) {
    const { type, argument } = inputsOf(resource);
    const name = type === 'vault_policy' && reader.text(argument('name'));
    if (name && !name.includes('${') && !Object.hasOwn(policies, name))
      policies[name] = checksumOf(String(argument('policy')));
  }
  const secrets = insideVault
    .filter((one) => one instanceof KvSecret)
    .map(({ source, fields }) => ({ mount: source.mount, name: source.path, fields: Object.keys(fields) }));
  return { environment, policies, logins, rotationDays, secrets, issuers: issuersIn(insideVault) };
}

/** Returns the checksum of a raw policy. It is empty if the text has an expression that is not an accessor. */
function checksumOf(policy: string): string {
  return /(?<!\$|identity\.entity\.aliases\.)\$\{/.test(policy) ? '' : fingerprint(unescaped(policy));
}

/** Leaves out roles whose mount or issuer only Terraform knows. A lifetime that is not a number of seconds counts as none. */
function issuersIn(constructs: readonly IConstruct[]): NonNullable<Declared['issuers']> {
  const issuers = new Map<string, NonNullable<Declared['issuers']>[number]>();
  for (const role of constructs.filter((one) => one instanceof PkiSecretBackendRole)) {
    const { backendInput: mount = '', issuerRefInput: name = 'default', maxTtlInput } = role;
    const key = `${mount} ${name}`;
    const longestSeconds = Math.max(Number(maxTtlInput) || 0, issuers.get(key)?.longestSeconds ?? 0);
    if (!Token.isUnresolved(key)) issuers.set(key, { mount, name, longestSeconds });
  }
  return [...issuers.values()];
}
