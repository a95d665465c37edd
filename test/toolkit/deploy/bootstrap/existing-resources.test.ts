import { existingResources } from '../../../../toolkit/deploy/bootstrap/existing-resources';
import type { State } from '../../../../toolkit/terraform/state-store';
import { synthesizeAll } from '../../../all-stacks';
import { useAws } from '../../../cli/use-aws';
import { targetOf } from '../../../context';
import { type AwsAnswers, awsStub, noSuchEntity } from '../../../servers/aws-stub';

const { environments, stacks } = synthesizeAll();
const stack = stacks.find(({ name }) => name === 'prod-bootstrap')!;
const key = (KeyState: string, Description?: string) => ({
  body: { KeyMetadata: { KeyId: 'key-1', KeyState, Description } },
});
const notFound = { status: 400, body: { __type: 'NotFoundException', message: 'not found' } };

let answers: AwsAnswers = {};
let stub: Awaited<ReturnType<typeof awsStub>>;
const environment = environments.find(({ name }) => name === 'prod')!;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

async function ids(given: AwsAnswers, state?: State) {
  const found = (name: string) => [name, { body: `<${name}Response><${name}Result/></${name}Response>` }];
  const buckets = stack.resources('aws_s3_bucket').map(({ config }) => [`HEAD /${config['bucket']}`, {}]);
  const iam = ['GetRole', 'GetPolicy', 'GetOpenIDConnectProvider'].map(found);
  answers = { ...Object.fromEntries([...buckets, ...iam]), ...given };
  return (await existingResources(targetOf(environment), stack, state)).map(({ id }) => id).sort();
}
const named = [
  'arn:aws:iam::111122223333:oidc-provider/token.actions.githubusercontent.com',
  ...['', '-ci', '-sessions', '-tenant', '-vault'].map(
    (kind) => `arn:aws:iam::111122223333:policy/strongroom-prod-boundary${kind}`,
  ),
  'strongroom-prod-ci-apply',
  'strongroom-prod-ci-plan',
  'strongroom-prod-ci-save',
  'strongroom-prod-plans-111122223333',
  'strongroom-prod-state-111122223333',
];

test('without a state, the key and all resources with unique names are imported', async () => {
  expect(await ids({ DescribeKey: key('Enabled') })).toEqual([...named, 'alias/strongroom-prod-state', 'key-1'].sort());
});

test('a key or alias that does not exist is not imported', async () => {
  expect(await ids({ DescribeKey: notFound, ListKeys: { body: { Keys: [] } } })).toEqual(named);
});

test('a bucket or role that does not exist is not imported, but one that cannot be read is', async () => {
  const answered = await ids({
    DescribeKey: key('Enabled'),
    GetRole: noSuchEntity,
    GetPolicy: noSuchEntity,
    GetOpenIDConnectProvider: noSuchEntity,
    'HEAD /strongroom-prod-plans-111122223333': { status: 404 },
    'HEAD /strongroom-prod-state-111122223333': { status: 403 },
  });
  expect(answered).toEqual(['alias/strongroom-prod-state', 'key-1', 'strongroom-prod-state-111122223333']);
});

test('resources in the state are not imported again, unless their creation was interrupted', async () => {
  const resources = stack.allResources().map(({ type, address }) => {
    return { mode: 'managed', type, name: address.slice(type.length + 1), instances: [{}] };
  });
  expect(await ids({}, { serial: 1, lineage: 'one', resources })).toEqual([]);
  const interrupted = resources.map((one) =>
    one.name.startsWith('state_') && one.type === 'aws_s3_bucket' ? { ...one, instances: [] } : one,
  );
  expect(await ids({}, { serial: 1, lineage: 'one', resources: interrupted })).toEqual([
    'strongroom-prod-state-111122223333',
  ]);
});

test('a key that cannot be used is an error', async () => {
  await expect(ids({ DescribeKey: key('PendingDeletion') })).rejects.toThrow(
    'The key alias/strongroom-prod-state is PendingDeletion, so no state can be read.',
  );
});
