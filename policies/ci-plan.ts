import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import type { MountFolders } from './mounts';
import { principalWith } from './path-rules';
import { readsConfiguration, readsMetadata } from './reads-configuration';
import { runsTerraform } from './runs-terraform';

/** Plans every stack of a pull request: reads the resources that Terraform refreshes, and nothing else. */
export function ciPlan(scope: Construct, folders: MountFolders): Principal {
  const principal = principalWith(scope, 'ci-plan', readsConfiguration(folders), readsMetadata(folders));
  runsTerraform(principal);
  return principal;
}
