import type { Tenant } from 'strongroom';
import { __TENANT_CLASS__ } from './__TENANT__';

/** All tenants, by the name in their stacks: `<environment>-tenant-<name>`. Each environment chooses its own. */
export const tenants = {
  __TENANT_KEY__: __TENANT_CLASS__,
} satisfies Readonly<Record<string, Tenant>>;
