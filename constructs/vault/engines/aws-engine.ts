import { AwsSecretBackend } from '@cdktf/provider-vault/lib/aws-secret-backend';
import { Construct } from 'constructs';
import { z } from 'zod';
import { region } from '../../formats';
import { checkProps, newId, type PropSchemas } from '../../props';
import { Duration } from '../duration';
import { leaseTtl, mountPath } from '../formats';
import { AwsAssumedRole, type AwsAssumedRoleProps } from './aws-assumed-role';

export interface AwsEngineProps {
  /** Mount path, for example `shop/aws`. */
  readonly path: string;
  /** Region of the STS endpoint that Vault calls. */
  readonly region: string;
  /** Longest lifetime of credentials of any role, 1 minute to 32 days. No session lasts longer than 1 hour. @default Duration.hours(1) */
  readonly maxTtl?: Duration;
}

const schema = z.strictObject({
  path: mountPath,
  region,
  maxTtl: leaseTtl.exactOptional(),
} satisfies PropSchemas<AwsEngineProps>);

/**
 * An AWS secrets engine, which returns credentials that expire. Vault itself uses the role of its pod (IRSA or Pod Identity), so that
 * no access key exists that could leak.
 *
 * @see https://developer.hashicorp.com/vault/docs/secrets/aws
 * @example
 * const aws = new AwsEngine(scope, 'aws', { path: 'shop/aws', region: 'eu-central-1' });
 */
export class AwsEngine extends Construct {
  readonly path: string;
  readonly maxTtl: Duration;
  /** The mount, on which roles depend. */
  readonly mount: AwsSecretBackend;

  constructor(scope: Construct, id: string, props: AwsEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.maxTtl = props.maxTtl ?? Duration.hours(1);
    this.mount = new AwsSecretBackend(this, 'Resource', {
      path: props.path,
      region: props.region,
      defaultLeaseTtlSeconds: this.maxTtl.toSeconds(),
      maxLeaseTtlSeconds: this.maxTtl.toSeconds(),
      lifecycle: { preventDestroy: true },
    });
  }

  /** Adds a role that returns a session of an IAM role. */
  assumedRole(name: string, props: AwsAssumedRoleProps): AwsAssumedRole {
    return new AwsAssumedRole(this, name, props);
  }
}
