import { Construct } from 'constructs';
import { newName } from '../arguments';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';

/** A role that returns credentials to each client that reads its path. */
export abstract class CredentialsRole extends Construct {
  /** @param path API path at which clients read the credentials. */
  protected constructor(
    parent: Construct,
    name: string,
    readonly path: string,
  ) {
    super(parent, newName(parent, name));
  }

  /** Lets `principal` read credentials of this role. */
  grantCredentials(principal: Principal): Grant {
    return grant(this, principal, this.path, 'read');
  }
}
