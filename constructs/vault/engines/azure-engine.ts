import { AzureSecretBackend } from '@cdktf/provider-vault/lib/azure-secret-backend';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, newId, type PropSchemas } from '../../props';
import { Duration } from '../duration';
import { leaseTtl, mountPath } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';
import { AzureServicePrincipal, type AzureServicePrincipalProps } from './azure-service-principal';

export interface AzureEngineProps {
  /** Mount path, for example `shop/azure`. */
  readonly path: string;
  /** ID of the Azure subscription, in lower case. */
  readonly subscriptionId: string;
  /** ID of the Entra ID tenant, also called directory. */
  readonly tenantId: string;
  /**
   * Whether `strongroom seed` has written the client ID and secret. Vault looks up the Azure roles of each role that is written, so Terraform creates
   * no roles until then. Use false for the first apply, and true after the seed.
   */
  readonly rootIsSeeded: boolean;
  /** Longest lifetime of credentials of any role, 1 minute to 32 days. @default Duration.hours(4) */
  readonly maxTtl?: Duration;
}

const NOBODY = '00000000-0000-0000-0000-000000000000';
const azureId = text(
  /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/,
  'an Azure ID. Copy the ID from the portal, not the name, and write it in lower case.',
);

const schema = z
  .strictObject({
    path: mountPath,
    subscriptionId: azureId,
    tenantId: azureId,
    rootIsSeeded: z.boolean(),
    maxTtl: leaseTtl.exactOptional(),
  } satisfies PropSchemas<AzureEngineProps>)
  .refine(({ subscriptionId, tenantId }) => subscriptionId !== tenantId || tenantId === NOBODY, {
    path: ['tenantId'],
    error: 'is the ID of the subscription too. Give the ID of the tenant, which the portal shows under Entra ID.',
  })
  .refine(
    ({ subscriptionId, tenantId, rootIsSeeded }) => !rootIsSeeded || ![subscriptionId, tenantId].includes(NOBODY),
    {
      path: ['rootIsSeeded'],
      error: `is true, but the subscription or tenant is ${NOBODY}, a placeholder. Give the real IDs first.`,
    },
  );

/**
 * An Azure secrets engine, which creates service principals that exist as long as their lease.
 *
 * Terraform neither writes nor reads the client ID and secret of Vault itself: the CDKTF binding of the provider has no write-only argument for them,
 * so the secret would be in state. `strongroom seed` writes them, and rotates the secret at once.
 *
 * @see https://developer.hashicorp.com/vault/docs/secrets/azure
 * @example
 * const azure = new AzureEngine(scope, 'azure', {
 *   path: 'shop/azure',
 *   subscriptionId: '11111111-1111-4111-8111-111111111111',
 *   tenantId: '22222222-2222-4222-8222-222222222222',
 *   rootIsSeeded: false,
 * });
 * azure.grantSeedRoot(principal);
 */
export class AzureEngine extends Construct {
  readonly path: string;
  readonly subscriptionId: string;
  readonly rootIsSeeded: boolean;
  readonly maxTtl: Duration;
  /** The mount, on which roles depend. */
  readonly mount: AzureSecretBackend;

  constructor(scope: Construct, id: string, props: AzureEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.subscriptionId = props.subscriptionId;
    this.rootIsSeeded = props.rootIsSeeded;
    this.maxTtl = props.maxTtl ?? Duration.hours(4);
    this.mount = new AzureSecretBackend(this, 'Resource', {
      path: props.path,
      subscriptionId: props.subscriptionId,
      tenantId: props.tenantId,
      environment: 'AzurePublicCloud',
      defaultLeaseTtlSeconds: this.maxTtl.toSeconds(),
      maxLeaseTtlSeconds: this.maxTtl.toSeconds(),
      lifecycle: { preventDestroy: true, ignoreChanges: ['client_id', 'client_secret'] },
    });
  }

  /** Lets `principal` write Vault's own client ID and secret, and rotate the secret: `config` read and update, `rotate-root` update. */
  grantSeedRoot(principal: Principal): readonly Grant[] {
    return [
      grant(this, principal, `${this.path}/config`, 'read', 'update'),
      grant(this, principal, `${this.path}/rotate-root`, 'update'),
    ];
  }

  /** Adds a role that creates a service principal for each lease. */
  servicePrincipal(name: string, props: AzureServicePrincipalProps): AzureServicePrincipal {
    return new AzureServicePrincipal(this, name, props);
  }
}
