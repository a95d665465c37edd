import { KvSecretBackendV2 } from '@cdktf/provider-vault/lib/kv-secret-backend-v2';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, newId, type PropSchemas } from '../../props';
import { addDependency } from '../../terraform/construct-dependencies';
import { isKnownDirective } from '../acl/templates';
import { checkArgument } from '../arguments';
import type { Duration } from '../duration';
import { duration, mountPath, vaultPath } from '../formats';
import type { Grant } from '../grant';
import { type MountProps, mountArguments, mountSchemas } from '../mount-settings';
import { aPrincipal, grant, type Principal } from '../principal';
import type { KvFields } from './kv-field';
import { KvSecret, type KvSecretProps } from './kv-secret';

export interface KvEngineProps extends MountProps {
  /** Mount path, for example `shop/kv`. */
  readonly path: string;
  /**
   * Number of versions to keep of each secret, 1 to 1000. A further write deletes the oldest. With `'unset'`, each secret's own `maxVersions`
   * applies, or else 10.
   *
   * @default 10
   */
  readonly maxVersions?: number | 'unset';
  /** Whether each write must name the version that it replaces. @default false */
  readonly casRequired?: boolean;
  /** Age at which Vault deletes a version, also the latest. @default - never */
  readonly deleteVersionAfter?: Duration;
}

const schema = z.strictObject({
  path: mountPath,
  maxVersions: z.union([z.literal('unset'), z.int().min(1).max(1000)]).exactOptional(),
  casRequired: z.boolean().exactOptional(),
  deleteVersionAfter: duration.exactOptional(),
  ...mountSchemas,
} satisfies PropSchemas<KvEngineProps>);

const directive = text(
  (value) => isKnownDirective(value) && /^[\w.-]+$/.test(value),
  'a value that Vault has for a client. Write it as identity.entity.metadata.team.',
);

/**
 * A version 2 key/value secrets engine. Versions help to undo a wrong value, but are not a backup: they are deleted with the mount.
 *
 * @see https://developer.hashicorp.com/vault/api-docs/secret/kv/kv-v2
 * @example
 * const engine = new KvEngine(scope, 'reports', { path: 'reports/kv' });
 * engine.grantReadBelow(principal, 'partners');
 */
export class KvEngine extends Construct {
  readonly path: string;
  /** Number of versions that the engine keeps, or 0 if it is unset. */
  readonly maxVersions: number;
  private readonly config: KvSecretBackendV2;
  private readonly paths: string[] = [];
  private readonly seeders: Principal[] = [];

  constructor(scope: Construct, id: string, props: KvEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.maxVersions = props.maxVersions === 'unset' ? 0 : (props.maxVersions ?? 10);
    // The type is `kv` with version 2, because an import replaces `kv-v2` (hashicorp/terraform-provider-vault#907).
    const mount = new Mount(this, 'Resource', {
      path: props.path,
      type: 'kv',
      options: { version: '2' },
      ...mountArguments('engine', props),
    });
    this.config = new KvSecretBackendV2(this, 'Config', {
      mount: props.path,
      maxVersions: this.maxVersions,
      casRequired: props.casRequired ?? false,
      ...(props.deleteVersionAfter && { deleteVersionAfter: props.deleteVersionAfter.toSeconds() }),
      dependsOn: [mount],
    });
  }

  /** Declares a secret: its fields, and when to rotate them. The values never pass through Terraform. */
  secret<const Fields extends KvFields>(name: string, props: KvSecretProps<Fields>): KvSecret<Fields> {
    const secret = new KvSecret(this, name, props);
    addDependency(secret, this.config);
    this.paths.push(name);
    for (const seeder of this.seeders) this.grantUnread(seeder, name);
    return secret;
  }

  /**
   * Lets `principal` write the values of every secret of this engine, also of those declared later, but read none: `data/` update for first
   * values, `data/` patch to add or replace one field, and `metadata/` and `subkeys/` read. Vault cannot limit `update` to first values,
   * so the seeding client must use check-and-set 0.
   *
   * @returns grants for the secrets declared so far
   */
  grantSeed(principal: Principal): Grant[] {
    checkArgument(this, 'principal', aPrincipal, principal);
    const grants = this.paths.flatMap((path) => this.grantUnread(principal, path));
    this.seeders.push(principal);
    return grants;
  }

  /**
   * Lets `principal` read every secret below `folder`, also those created later: `data/<folder>/*` read. Prefer
   * {@link KvSecret.grantRead} where the secrets are known.
   */
  grantReadBelow(principal: Principal, folder: string): Grant {
    checkArgument(this, 'folder', vaultPath, folder);
    return grant(this, principal, `${this.path}/data/${folder}/*`, 'read');
  }

  /**
   * Lets each client with the policy read `path` in the folder that is named after the client: `data/{{<name>}}/<path>` read.
   *
   * @param name Value that Vault has for a client, for example `identity.entity.metadata.team`. Whoever can change it can choose the folder.
   */
  grantReadOwn(principal: Principal, name: string, path: string): Grant {
    checkArgument(this, 'name', directive, name);
    checkArgument(this, 'path', vaultPath, path);
    return grant(this, principal, `${this.path}/data/{{${name}}}/${path}`, 'read');
  }

  /**
   * Lets `principal` list, read and change every secret below `folder`: `data/<folder>/*` create, read, update and patch,
   * `metadata/<folder>/*` read and list. For people who create secrets that no program declares.
   */
  grantEditBelow(principal: Principal, folder: string): Grant[] {
    checkArgument(this, 'folder', vaultPath, folder);
    return [
      grant(this, principal, `${this.path}/data/${folder}/*`, 'create', 'read', 'update', 'patch'),
      grant(this, principal, `${this.path}/metadata/${folder}/*`, 'read', 'list'),
    ];
  }

  private grantUnread(principal: Principal, path: string): Grant[] {
    return [
      grant(this, principal, `${this.path}/data/${path}`, 'update', 'patch'),
      grant(this, principal, `${this.path}/metadata/${path}`, 'read'),
      grant(this, principal, `${this.path}/subkeys/${path}`, 'read'),
    ];
  }
}
