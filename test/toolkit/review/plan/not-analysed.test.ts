import type { Block } from '../../../../synth/terraform-json';
import { review } from '../../../../toolkit/review/plan/review';
import { synthesizedPlan } from '../../../../toolkit/review/plan/synthesized-plan';
import { policy, stackOf } from '../../../checks/guardrails/findings';

const stackWith = (resources: Block, part: string) =>
  stackOf({ resource: { vault_mount: { kv: { path: 'shop' } }, ...resources } }, part);

/** @param before Undefined for a new stack. */
function notAnalysed(before: Block | undefined, after: Block, part = 'tenant-shop'): readonly string[] {
  const stack = stackWith(after, part);
  const plan = synthesizedPlan(before && stackWith(before, part), stack);
  return (review([stack], new Map([[stack.name, { plan }]])).notAnalysed ?? []).map(({ text }) => text);
}

const acme = (config: Block) => ({ vault_pki_secret_backend_config_acme: { it: { backend: 'shop', ...config } } });
const release = (chart: string, ...resources: readonly Block[]) => ({
  helm_release: { it: { chart, namespace: 'shop', values: [JSON.stringify({ resources })] } },
});
const role = (name: string, verb: string) => ({ kind: 'Role', metadata: { name }, rules: [{ verbs: [verb] }] });

test('a resource is listed when it is created or changed, in every stack', () => {
  expect(notAnalysed({}, acme({}), 'vault')).toEqual(['vault_pki_secret_backend_config_acme is created']);
  expect(notAnalysed(acme({}), acme({ enabled: true }))).toEqual([
    'vault_pki_secret_backend_config_acme changes its enabled',
  ]);
  expect(notAnalysed(acme({}), acme({ max_ttl: 60 }))).toEqual([]);
  expect(notAnalysed({}, acme({ enabled: false }))).toEqual([]);
});

test.each(['vault_of_a_later_provider', 'aws_lambda_permission', 'helm_release'])('%s is not analysed', (type) => {
  expect(notAnalysed({}, { [type]: { it: {} } })).toEqual([`${type} is created`]);
});

test('a new stack counts many resources of one type', () => {
  const roles = { vault_pki_secret_backend_role: { a: {}, b: {}, c: {}, d: {} } };
  expect(notAnalysed(undefined, roles)).toEqual(['is new, with 4 of vault_pki_secret_backend_role']);
});

test('of a release, the objects that change and can give access are listed', () => {
  const chart = './assets/custom-resources-chart/A';
  const account = { kind: 'ServiceAccount', metadata: { name: 'app' } };
  const before = release(chart, role('kept', 'get'), role('wider', 'get'));
  const after = release(chart, role('kept', 'get'), role('wider', 'create'), role('new', 'get'), account);
  expect(notAnalysed(before, after)).toEqual(['Role shop/wider changes', 'Role shop/new is created']);
});

test.each<[Block, string | undefined]>([
  [{ Resource: '*' }, '*'],
  [{ NotResource: 'arn:aws:s3:::a' }, '*'],
  [{ Resource: ['arn:aws:s3:::a/*', 'arn:aws:s3:::strongroom-*/*'] }, 'arn:aws:s3:::strongroom-*/*'],
  [{ Resource: 'arn:aws:kms:eu-west-1:111122223333:key/*' }, 'arn:aws:kms:eu-west-1:111122223333:key/*'],
  [{ Resource: 'arn:aws:logs:eu-west-1:111122223333:log-group:shop:*' }, undefined],
  [{ Resource: '*', Effect: 'Deny' }, undefined],
])('a statement with %j is wide for %s', (statement, pattern) => {
  const document = policy({ Effect: 'Allow', Action: 's3:GetObject', ...statement });
  expect(notAnalysed({}, { aws_iam_role_policy: { it: { policy: document } } })).toEqual(
    pattern ? [`allows s3:GetObject on every resource that matches ${pattern}`] : [],
  );
});

test('a managed policy is named', () => {
  const arn = 'arn:aws:iam::aws:policy/ReadOnlyAccess';
  expect(notAnalysed({}, { aws_iam_role_policy_attachment: { it: { policy_arn: arn } } })).toEqual([`attaches ${arn}`]);
});
