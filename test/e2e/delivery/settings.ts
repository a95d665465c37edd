import type { EnvironmentInput } from '../../../config/environment';
import { local } from '../../../environments/local';
import { wholePlatform } from '../platform/settings';

export const gitServer = '203.0.113.31';

const called = { owner: 'e2e', callers: { 8080: ['customers'] } };
const running = { ...called, applications: true, connects: { 5432: [local.network.cidr] } };

/** The agent, the direct API and cert-manager. `npm run images` builds all that they need. */
export const withoutOperators = {
  admission: { enforcement: 'deny' },
  namespaces: { customers: { owner: 'e2e' }, 'milk-tracker': running },
} satisfies Partial<EnvironmentInput>;

/** The applications of all tenants, as `prod` has them. */
export const allApplications = {
  ...withoutOperators,
  cluster: { nodeGroups: { general: { instanceTypes: ['t3.large'], min: 2, desired: 2, max: 2 } } },
  monitoring: wholePlatform.monitoring,
  gitops: { repository: `https://${gitServer}/strongroom.git` },
  namespaces: {
    ...withoutOperators.namespaces,
    ...{ ecommerce: running, kgc: running, 'delivery-service': running, 'payment-service': running },
    ...{ production: called, staging: called, development: called },
  },
} satisfies Partial<EnvironmentInput>;
