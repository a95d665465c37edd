import { WorkloadRole } from '../../../constructs/delivery/workload-role';
import { Workload } from '../../../constructs/vault/workload';
import { Template } from '../../template';

test('the IAM role of a workload has its name, and is for its service account only', () => {
  const template = Template.of((stack) => {
    const payment = new Workload(stack, 'shop-payment', { namespace: 'shop', serviceAccount: 'payment' });
    new WorkloadRole(payment, { cluster: 'strongroom-dev' });
  });
  expect(template.resource('aws_iam_role')).toMatchObject({ name: 'strongroom-dev-shop-payment' });
  expect(template.resource('aws_eks_pod_identity_association')).toMatchObject({
    cluster_name: 'strongroom-dev',
    namespace: 'shop',
    service_account: 'payment',
  });
});

test('a role cannot be given to another service account', () => {
  const props = { cluster: 'strongroom-dev', serviceAccount: 'other' };
  expect(() =>
    Template.of(
      (stack) => new WorkloadRole(new Workload(stack, 'one', { namespace: 'shop', serviceAccount: 'one' }), props),
    ),
  ).toThrow("there is no 'serviceAccount' here");
});
