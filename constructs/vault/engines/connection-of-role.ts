import type { ITerraformDependable } from 'cdktf';
import type { Construct } from 'constructs';
import type { PasswordPolicy } from '../password-policy';
import type { DatabaseEngine } from './database-engine';
import type { Database } from './databases/statements';

/** What a role needs from its `DatabaseConnection`. */
export interface ConnectionOfRole<D extends Database> extends Construct {
  readonly engine: DatabaseEngine;
  readonly name: string;
  readonly database: D;
  readonly props: { readonly username: string; readonly passwordPolicy?: PasswordPolicy };
  readonly ready: readonly ITerraformDependable[];
}
