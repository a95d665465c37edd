import { listed, shown } from '../../constructs/explain';
import { type Environment, type EnvironmentContext, MISSING } from '../environment';
import type { Mistake } from './mistake';

/** Tenants and shared values that an environment needs, and its project does not have. */
export function* projectMistakes(environment: Environment, context: EnvironmentContext): Iterable<Mistake> {
  const { tenants, monitoring, gitops, logins } = environment;
  const known = Object.keys(context.tenants);
  for (const [index, tenant] of tenants.entries()) {
    if (known.includes(tenant)) continue;
    const instead = known.length > 0 ? `Use ${listed(known)}.` : 'Add one: npx strongroom tenant new';
    yield [`tenants.${index}`, `${shown(tenant)} is not a tenant of tenants/index.ts. ${instead}`];
  }
  for (const [section, shared, value] of [
    ['monitoring', 'alertsPage', monitoring ? monitoring.alertsPage : undefined],
    ['gitops', 'repository', gitops ? gitops.repository : undefined],
    ['logins', 'oidc.discoveryUrl', logins.oidc?.discoveryUrl],
    ['logins', 'github.repositoryId', logins.github?.repositoryId],
    ['logins', 'github.planWorkflow', logins.github?.planWorkflow],
  ] as const) {
    if (value !== MISSING) continue;
    yield [`${section}.${shared}`, `is missing. Set it here, or as ${shared} of the organization.`];
  }
}
