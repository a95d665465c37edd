import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import type { Duration } from '../duration';
import { leaseTtl, mountPath } from '../formats';

export interface DatabaseEngineProps {
  /** Mount path, for example `shop/db`. */
  readonly path: string;
  /** Longest lifetime of credentials of any role, 1 minute to 32 days. */
  readonly maxTtl: Duration;
}

const schema = z.strictObject({
  path: mountPath,
  maxTtl: leaseTtl,
} satisfies PropSchemas<DatabaseEngineProps>);

/**
 * A database secrets engine, which creates database users, and rotates the passwords of existing ones.
 *
 * @example
 * const engine = new DatabaseEngine(scope, 'reports-db', { path: 'reports-db', maxTtl: Duration.hours(24) });
 */
export class DatabaseEngine extends Construct {
  readonly path: string;
  readonly maxTtl: Duration;
  /** The mount, on which connections depend. */
  readonly mount: Mount;
  private readonly roles = new Set<string>();

  constructor(scope: Construct, id: string, props: DatabaseEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.maxTtl = props.maxTtl;
    this.mount = new Mount(this, 'Resource', {
      path: props.path,
      type: 'database',
      defaultLeaseTtlSeconds: props.maxTtl.toSeconds(),
      maxLeaseTtlSeconds: props.maxTtl.toSeconds(),
      lifecycle: { preventDestroy: true },
    });
  }

  /**
   * Reserves the name of a role. Connections call this, not tenants.
   *
   * @throws if any connection has a role with this name already: a mount has one list of roles.
   * @internal
   */
  claimRole(name: string): void {
    if (this.roles.has(name)) {
      throw new UserError(
        `${this.node.path}: name: '${name}' is a role already. All connections of '${this.path}/' share their names: use another.`,
      );
    }
    this.roles.add(name);
  }
}
