import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { mountPath } from '../formats';
import { type MountProps, mountArguments, mountSchemas } from '../mount-settings';
import { TransitKey, type TransitKeyProps } from './transit-key';

export interface TransitEngineProps extends MountProps {
  /** Mount path, for example `shop/transit`. */
  readonly path: string;
}

const schema = z.strictObject({ path: mountPath, ...mountSchemas } satisfies PropSchemas<TransitEngineProps>);

/**
 * A transit secrets engine, which encrypts and signs data for clients. The data is not stored, and the keys never leave Vault.
 *
 * @example
 * const transit = new TransitEngine(scope, 'transit', { path: 'shop/transit' });
 */
export class TransitEngine extends Construct {
  readonly path: string;
  /** The mount, on which keys depend. */
  readonly mount: Mount;

  constructor(scope: Construct, id: string, props: TransitEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.mount = new Mount(this, 'Resource', {
      path: props.path,
      type: 'transit',
      ...mountArguments('engine', props),
    });
  }

  /** Adds a key. */
  key(name: string, props: TransitKeyProps): TransitKey {
    return new TransitKey(this, name, props);
  }
}
