import type { EnvironmentInput } from '../../../../config/environment';
import { prod } from '../../../../environments/prod';
import { synthesize } from '../../../../synth/synthesize';
import { review } from '../../../../toolkit/review/plan/review';
import { synthesizedPlan } from '../../../../toolkit/review/plan/synthesized-plan';
import { parseEnvironment } from '../../../example/project';

const stacksWith = (changes: Partial<EnvironmentInput>) =>
  synthesize({ environments: [parseEnvironment({ ...prod, tenants: [], gitops: false, ...changes })] }).stacks;
const before = stacksWith({});
const { namespaces, network, recovery } = prod;

test.each<[string, Partial<EnvironmentInput>]>([
  [
    'platform/production-namespace',
    { namespaces: { ...namespaces, production: { ...namespaces.production, vault: true } } },
  ],
  // The stack only gains resources.
  ['platform/shop-namespace/Connections', { namespaces: { ...namespaces, shop: { owner: 'shop' } } }],
  ['vault-server/load-balancer', { network: { ...network, clientCidrs: ['10.200.0.0/15'] } }],
  [
    'seal/recovery-shares/admin',
    { recovery: { ...recovery, holders: { ...recovery.holders, admin: { fingerprint: 'F0'.repeat(20) } } } },
  ],
  ['admission/admission/Constraints/Release', { admission: { registries: ['docker.io/anybody'] } }],
])('a change of %s is a decision, and not folded', (subject, changes) => {
  const after = stacksWith(changes);
  const plans = after.map((stack, index) => [stack.name, { plan: synthesizedPlan(before[index], stack) }] as const);
  expect(review(after, new Map(plans)).permissions.map((fact) => fact.subject)).toContain(subject);
});
