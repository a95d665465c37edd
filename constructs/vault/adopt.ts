import { TerraformStack } from 'cdktf';
import { Construct, type IConstruct } from 'constructs';
import { z } from 'zod';
import { text } from '../formats';
import { instanceOf } from '../props';
import { addImports } from '../terraform/imports';
import { enableStableAddresses } from '../terraform/stable-addresses';
import { checkArgument } from './arguments';

const objectPaths = z.array(
  text(
    /^(sys\/(mounts|auth|policies\/(acl|password))|(?!(sys|identity|v1)\/)[^/\s]+)(\/[^/\s]+)+$/,
    'the path of a mount, a policy or an object in a mount. Write it as sys/mounts/shop, sys/policies/acl/shop or auth/approle/role/shop.',
  ),
);

/**
 * Lets Terraform import objects that Vault has already, instead of creating them. `strongroom import` writes this call.
 *
 * It applies to the resources in the stack of `scope` that have one of the paths. `strongroom apply` refuses to change an object while it
 * imports it. After the first apply, the call has no effect.
 *
 * @param paths Paths of the objects in Vault's API. Without them, nothing is imported.
 * @example
 * new KvEngine(scope, 'kv', { path: 'shop' });
 * adopt(scope, ['sys/mounts/shop', 'shop/config']);
 */
export function adopt(scope: IConstruct, paths: readonly string[] = []): void {
  checkArgument('adopt', 'scope', instanceOf(Construct, 'a construct'), scope);
  checkArgument(scope, 'paths', objectPaths, paths);
  enableStableAddresses(scope);
  addImports(TerraformStack.of(scope), paths);
}
