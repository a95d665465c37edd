import { undeclared } from '../../../../toolkit/deploy/init/undeclared';
import { synthesizeAll } from '../../../all-stacks';
import { type Reply, vaultStub } from '../../../cli/vault-stub';

const stack = synthesizeAll().stacks.find(({ name }) => name === 'prod-vault')!;
const listed = (...keys: readonly string[]): Reply => ({ data: { keys } });
const tokens: Readonly<Record<string, object>> = {
  root: { path: 'auth/token/root', orphan: true, policies: ['root'] },
  terraform: { path: 'auth/token/create', orphan: false, policies: ['root'] },
  'snapshot-job': { path: 'auth/kubernetes/login', orphan: true, policies: ['vault-snapshot'] },
  stranger: { path: 'auth/token/create-orphan', orphan: true, policies: ['ci-apply'] },
};
let replies: Readonly<Record<string, Reply>>;
let stub: Awaited<ReturnType<typeof vaultStub>>;
beforeAll(async () => {
  stub = await vaultStub(({ line, body }) =>
    line.endsWith('lookup-accessor') ? { data: { accessor: body.accessor, ...tokens[body.accessor] } } : replies[line],
  );
});
afterAll(() => stub.stop());
beforeEach(() => {
  replies = {
    'GET sys/auth': { data: { 'token/': {}, 'aws/': {}, 'github/': {} } },
    'GET sys/policies/acl?list=true': listed(
      'default',
      'default-ceiling',
      'root',
      'ci-plan',
      'ci-apply',
      'break-glass',
    ),
    'GET auth/aws/role?list=true': listed('break-glass'),
    'GET auth/github/role?list=true': listed('ci-plan', 'ci-apply'),
    'GET identity/group/name?list=true': listed('operator', 'security'),
    'GET auth/token/accessors?list=true': listed('root', 'terraform', 'snapshot-job'),
  };
});

test('a Vault that has only what its stack declares is in order', async () => {
  expect(await undeclared(stub.vault, 'root', stack)).toEqual([]);
});

test.each<readonly [string, Readonly<Record<string, Reply>>]>([
  ['sys/policies/acl/mine', { 'GET sys/policies/acl?list=true': listed('default', 'mine') }],
  ['auth/github/role/mine', { 'GET auth/github/role?list=true': listed('ci-plan', 'mine') }],
  ['auth/mine', { 'GET sys/auth': { data: { 'token/': {}, 'mine/': {} } } }],
  ['auth/token/roles/mine', { 'GET auth/token/roles?list=true': listed('mine') }],
  ['identity/group/name/mine', { 'GET identity/group/name?list=true': listed('mine') }],
  ['the token with the accessor stranger', { 'GET auth/token/accessors?list=true': listed('root', 'stranger') }],
])('%s is found', async (found, reply) => {
  replies = { ...replies, ...reply };
  expect(await undeclared(stub.vault, 'root', stack)).toEqual([found]);
});
