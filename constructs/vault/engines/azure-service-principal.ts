import { AzureSecretBackendRole } from '@cdktf/provider-vault/lib/azure-secret-backend-role';
import type { ITerraformDependable } from 'cdktf';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { checkArgument } from '../arguments';
import { checkLifetime, type Duration } from '../duration';
import { leaseTtl, listOf } from '../formats';
import { CredentialsRole } from './credentials-role';

interface AzureRoleAssignment {
  /** Name of an Azure role, for example `Storage Blob Data Contributor`. Roles that can assign roles, such as `Owner`, are refused. */
  readonly role: string;
  /** ID of a resource group, or of a resource in one: `/subscriptions/<id>/resourceGroups/<name>/…`. */
  readonly scope: string;
}

export interface AzureServicePrincipalProps {
  /** Azure roles of each service principal, and where they apply. */
  readonly roles: readonly AzureRoleAssignment[];
  /** Lifetime of credentials unless they are renewed, at least 1 minute. */
  readonly ttl: Duration;
  /** Longest lifetime, renewals included. It cannot exceed `maxTtl` of the engine. @default - `maxTtl` of the engine */
  readonly maxTtl?: Duration;
}

const ADMINISTRATORS = /^(owner|(user access|role based access control) administrator)$/i;

const schema = z.strictObject({
  roles: listOf(
    z.strictObject({
      role: text(/^[^\s/](.*\S)?$/, 'the name of an Azure role. Write it as Storage Blob Data Contributor.').refine(
        (role) => !ADMINISTRATORS.test(role),
        { error: ({ input }) => `'${input}' can assign itself any other role. Use a role for one kind of work.` },
      ),
      scope: z.string(),
    } satisfies PropSchemas<AzureRoleAssignment>),
  ),
  ttl: leaseTtl,
  maxTtl: leaseTtl.exactOptional(),
} satisfies PropSchemas<AzureServicePrincipalProps>);

/** What a role needs from its `AzureEngine`. */
interface EngineOfRole extends Construct {
  readonly path: string;
  readonly subscriptionId: string;
  readonly rootIsSeeded: boolean;
  readonly maxTtl: Duration;
  readonly mount: ITerraformDependable;
}

/**
 * Azure service principals that exist as long as their lease. Create one with {@link AzureEngine.servicePrincipal}. Its grants work even before
 * {@link AzureEngineProps.rootIsSeeded} is true.
 *
 * @example
 * const [subscriptionId, tenantId] = ['11111111-1111-4111-8111-111111111111', '22222222-2222-4222-8222-222222222222'];
 * const azure = new AzureEngine(scope, 'azure', { path: 'shop/azure', subscriptionId, tenantId, rootIsSeeded: true });
 * const roles = [{ role: 'Reader', scope: `/subscriptions/${subscriptionId}/resourceGroups/shop` }];
 * azure.servicePrincipal('reader', { roles, ttl: Duration.hours(1) }).grantCredentials(principal);
 */
export class AzureServicePrincipal extends CredentialsRole {
  constructor(engine: EngineOfRole, name: string, props: AzureServicePrincipalProps) {
    super(engine, name, `${engine.path}/creds/${name}`);
    checkProps(this, schema, props);
    const groups = `/subscriptions/${engine.subscriptionId}/resourceGroups/`;
    const withinGroup = text(
      (scope) => scope.startsWith(groups) && /^[^/\s]+(\/[^/\s]+)*$/.test(scope.slice(groups.length)),
      `a resource group of this engine's subscription, or a resource in one. Begin with ${groups}<name>.`,
    );
    for (const [index, { scope }] of props.roles.entries()) {
      checkArgument(this, `roles.${index}.scope`, withinGroup, scope);
    }
    checkLifetime(this, props, [`the maximum of '${engine.path}/'`, engine.maxTtl]);
    if (!engine.rootIsSeeded) return;
    new AzureSecretBackendRole(this, 'Resource', {
      backend: engine.path,
      role: name,
      azureRoles: props.roles.map(({ role, scope }) => ({ roleName: role, scope })),
      ttl: String(props.ttl.toSeconds()),
      maxTtl: String((props.maxTtl ?? engine.maxTtl).toSeconds()),
      dependsOn: [engine.mount],
    });
  }
}
