import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess } from './mounts';
import { principalWith } from './path-rules';
import { readsConfiguration, readsHealth, readsMounts } from './reads-configuration';

/** Reads the configuration, the permissions, and the age and the field names of each secret. Changes nothing, and reads no secret values. */
export function auditor(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, 'auditor', readsHealth, readsConfiguration);
  mounts.grant(principal, ...readsMounts, inEngines('metadata'), inEngines('fieldNames'));
  return principal;
}
