import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess } from './mounts';
import { principalWith } from './path-rules';
import { readsConfiguration, readsMounts } from './reads-configuration';
import { runsTerraform } from './runs-terraform';

/** Plans every stack of a pull request: reads the resources that Terraform refreshes, and nothing else. */
export function ciPlan(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, 'ci-plan', readsConfiguration);
  mounts.grantForTerraform(principal, ...readsMounts, inEngines('metadata'));
  runsTerraform(principal);
  return principal;
}
