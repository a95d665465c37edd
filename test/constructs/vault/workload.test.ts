import { Workload, type WorkloadProps } from '../../../constructs/vault/workload';
import { Template } from '../../template';

const tracker = { namespace: 'parcels', serviceAccount: 'tracker' };
const workload = (props: Partial<WorkloadProps> = {}) => {
  let created: Workload | undefined;
  const template = Template.of((stack) => {
    created = new Workload(stack, 'parcels-tracker', { ...tracker, ...props });
  });
  return { template, created: created! };
};

test('only the service account of a workload can log in with its policy', () => {
  expect(workload().template.resource('vault_kubernetes_auth_backend_role')).toMatchObject({
    role_name: 'parcels-tracker',
    bound_service_account_namespaces: ['parcels'],
    bound_service_account_names: ['tracker'],
    token_policies: ['parcels-tracker'],
    audience: 'vault',
  });
});

test('a workload has the Deployment that is named after its service account, or another one', () => {
  expect(workload().created.deployment).toBe('tracker');
  expect(workload({ deployment: 'tracker-v2' }).created.deployment).toBe('tracker-v2');
});
