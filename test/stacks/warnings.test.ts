import { CloudwatchLogGroup } from '@cdktf/provider-aws/lib/cloudwatch-log-group';
import { IamPolicy } from '@cdktf/provider-aws/lib/iam-policy';
import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { S3Bucket } from '@cdktf/provider-aws/lib/s3-bucket';
import { SecurityGroup } from '@cdktf/provider-aws/lib/security-group';
import { SqsQueue } from '@cdktf/provider-aws/lib/sqs-queue';
import { JwtAuthBackendRole } from '@cdktf/provider-vault/lib/jwt-auth-backend-role';
import { KubernetesAuthBackendRole } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-role';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Fn, TerraformVariable } from 'cdktf';
import { Duration, GroupPolicy, KubernetesLogin, KvEngine, Principal, Workload } from '../../index';
import { synthesizeAll } from '../all-stacks';
import { synthesizeShop } from './small-project';

const { warnings } = synthesizeShop(
  (shop, { cluster }) => {
    const kv = new KvEngine(shop, 'kv', { path: 'shop' });
    const [keys, other] = ['keys', 'other'].map((path) =>
      kv.secret(path, { fields: { key: 'asked' }, rotation: Duration.days(30) }),
    );
    const workload = (name: string, namespace: string) => new Workload(shop, name, { namespace, serviceAccount: name });
    const reader = (name: string) => keys!.grantRead(new Principal(shop, name)).principal;
    keys!.grantRead(workload('closed', 'billing'));
    keys!.grantRead(workload('open', 'orders'));
    keys!.grantRead(workload('typo', 'biling'));
    keys!.grantRead(workload('external', 'jenkins'));
    keys!.deliver(workload('delivered', 'billing'), { as: 'keys', onChange: 'reloads-itself' });
    const partly = workload('partly', 'billing');
    keys!.deliver(partly, { as: 'more-keys', onChange: 'reloads-itself' });
    other!.grantRead(partly);
    new KubernetesLogin(reader('login'), { namespaces: ['orders', 'nowhere'], serviceAccounts: ['login'] });
    new KubernetesAuthBackendRole(shop, 'raw-role', {
      ...{ backend: 'kubernetes', roleName: 'raw', tokenPolicies: ['default', 'opne'] },
      ...{ boundServiceAccountNames: ['raw'], boundServiceAccountNamespaces: ['billing'] },
    });
    new GroupPolicy(reader('devs'), { group: 'billing-devs' });
    new GroupPolicy(reader('developers'), { group: 'developer' });
    new JwtAuthBackendRole(shop, 'jwt', { backend: 'gitlab', roleName: 'jwt', userClaim: 'sub' });
    new SqsQueue(shop, 'queue', { name: 'billing' });
    new IamPolicy(shop, 'iam-policy', { policy: '{}' });
    new IamRole(shop, 'foreign-role', { name: 'billing', assumeRolePolicy: '{}' });
    new IamRole(shop, 'own-role', { namePrefix: `${cluster}-billing`, assumeRolePolicy: '{}' });
    new S3Bucket(shop, 'unnamed-bucket');
    new CloudwatchLogGroup(shop, 'own-logs', { name: `/shop/${cluster}/orders` });
    new SecurityGroup(shop, 'security-group');
  },
  {
    namespaces: { billing: { owner: 'shop' }, orders: { owner: 'shop', vault: true } },
    externalNamespaces: ['jenkins'],
  },
  {
    extend: ({ addStack }) => {
      const stack = addStack('extra', { providers: ['aws', 'vault'] });
      new SqsQueue(stack, 'queue');
      new Mount(stack, 'mount', { path: 'extra/+', type: 'database' });
      new Mount(stack, 'variable', { path: new TerraformVariable(stack, 'path', {}).stringValue, type: 'database' });
      new Mount(stack, 'function', { path: `extra/${Fn.lower('DB')}`, type: 'database' });
    },
  },
);

const expected = {
  'tenant-shop/shop/closed':
    "Pods in 'billing' cannot connect to Vault, so they cannot use shop/data/keys. Set namespaces.billing.vault to true",
  'tenant-shop/shop/typo': "'biling' is not a namespace of this environment. Did you mean billing?",
  'tenant-shop/shop/partly': 'cannot use shop/data/other.',
  'tenant-shop/shop/login': "'nowhere' is not a namespace of this environment. Add it",
  'tenant-shop/shop/raw-role': "cannot use this role.*creates the policy 'opne'. Did you mean open?",
  'tenant-shop/shop/devs/Group-billing-devs/Found': "No stack of this environment creates the group 'billing-devs'.",
  'tenant-shop/shop/jwt': "creates the auth method 'gitlab'.",
  'tenant-shop/shop/queue': 'no permission to create an aws_sqs_queue',
  'tenant-shop/shop/iam-policy': 'no permission to create an aws_iam_policy',
  'tenant-shop/shop/foreign-role':
    "aws_iam_role named 'billing', so their apply would fail. Use a name like strongroom-qa-",
  'tenant-shop/shop/unnamed-bucket': "aws_s3_bucket named 'terraform-…'",
  'extra/queue': 'no permission to create an aws_sqs_queue',
  'extra/mount': 'CI cannot configure this mount',
  'extra/variable': 'CI cannot configure this mount',
  'extra/function': 'CI cannot configure this mount',
};

test.each(Object.entries(expected))('%s gets a warning', (at, text) => {
  const messages = warnings.filter(({ path }) => path === `qa-${at}`).map(({ message }) => message);
  expect(messages.join(' ')).toMatch(new RegExp(text));
});

test('what works gets no warning', () => {
  expect(warnings.filter(({ path }) => !(path.replace('qa-', '') in expected))).toEqual([]);
});

test('the example project has one warning: dev keeps its released group, with which Prometheus can lose its zone', () => {
  expect(synthesizeAll().warnings).toMatchObject([
    { path: 'dev-cluster/general-nodes/general', message: expect.stringContaining('fewer nodes (2) than zones (3)') },
  ]);
});
