import { Delivery, type DeliveryProps } from '../../delivery/delivery';
import type { Workload } from '../workload';
import type { ConnectionOfRole } from './connection-of-role';
import { CredentialsRole } from './credentials-role';
import type { Database } from './databases/statements';

/** A role that returns the name and password of a database user. */
export abstract class DatabaseCredentials extends CredentialsRole {
  private readonly mount: string;

  /** @param kind Folder of the role in the API: Vault creates users in `creds`, and changes passwords in `static-creds`. */
  protected constructor(
    connection: ConnectionOfRole<Database>,
    name: string,
    private readonly kind: 'creds' | 'static-creds',
  ) {
    const mount = connection.engine.path;
    super(connection, name, `${mount}/${kind}/${name}`);
    this.mount = mount;
  }

  /**
   * Delivers `username` and `password` to the pods of `workload`, and grants it access to the credentials. With the operator, the pods share one
   * user. For a {@link DatabaseRole}, the workload needs `token: { period }`, because Vault deletes a user when the token that created it expires.
   */
  deliver(workload: Workload, props: DeliveryProps<'username' | 'password'>): void {
    this.grantCredentials(workload);
    const path = `${this.kind}/${this.node.id}`;
    new Delivery(workload, { kind: this.kind, mount: this.mount, path, fields: ['username', 'password'] }, props);
  }
}
