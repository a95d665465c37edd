import { emulatedAccount } from '../../../../bench/emulated-account';
import { stateBucket, stateKey } from '../../../../stacks/names';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Block } from '../../../../synth/terraform-json';
import { ApplyRecords } from '../../../../toolkit/review/plan/apply-records';
import { filesDigest, hasOtherInputs } from '../../../../toolkit/review/plan/stack-digest';
import { synthesizeAll } from '../../../all-stacks';
import { useAws } from '../../../cli/use-aws';
import { testContext } from '../../../context';
import { smallProject } from '../../../small-project';
import { Folder } from '../check/small-project';
import { stackNamed } from './plans';

const environment = smallProject().environments[0]!;
let aws: Awaited<ReturnType<typeof emulatedAccount>>;
beforeAll(async () => {
  aws = await emulatedAccount(environment.account);
});
useAws(() => aws.url);
afterAll(() => aws.stop());

function written(part: string, json: Block, dependencies: readonly string[] = []) {
  const folder = new Folder().write({ 'cdk.tf.json': JSON.stringify(json), 'assets/chart/Chart.yaml': 'name: a' });
  const identity = stackNamed(part, { environment: environment.name, dependencies });
  return { folder, stack: new SynthesizedStack({ ...identity, directory: folder.root }, json) };
}

describe('after a complete apply, a stack', () => {
  const json = { locals: { group: 'operator', key: '${data.terraform_remote_state.seal.outputs.key-arn}' } };
  const statePath = (part: string) => `/${stateBucket(environment)}/${stateKey(environment, `trial-${part}`)}`;
  const [state, record] = [statePath('tenant-shop'), `/${stateBucket(environment)}/_applied/trial-tenant-shop.json`];
  const outputs = (values: Block) =>
    aws.put(
      statePath('seal'),
      JSON.stringify({ outputs: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, { value }])) }),
    );
  const groups = (ids: Block) => {
    const instances = Object.entries(ids).map(([name, id]) => ({ attributes: { name, id } }));
    aws.put(
      statePath('vault'),
      JSON.stringify({ resources: [{ mode: 'managed', type: 'vault_identity_group', instances }] }),
    );
  };
  let shop: ReturnType<typeof written>;
  const records = () =>
    new ApplyRecords({ ...testContext(), environment }, [
      stackNamed('vault', { environment: 'trial', dependencies: ['seal'] }),
    ]);
  const apply = async (work: () => unknown) =>
    records().applying(shop.stack, await records().inputsOf(shop.stack), async () => work());
  const isLeftOut = async () => (await records().upToDate([shop.stack])).length === 1;
  const fail = () => Promise.reject(new Error('failed'));
  beforeEach(async () => {
    aws.objects.clear();
    aws.denied.clear();
    shop = written('tenant-shop', json, ['vault']);
    outputs({ 'key-arn': 'a', unused: 'a' });
    groups({ operator: 1, auditor: 2 });
    await apply(() => aws.put(state, 'applied'));
    expect(await isLeftOut()).toBe(true);
  });

  test.each<[string, () => unknown]>([
    ['its JSON differs', () => shop.folder.replace('cdk.tf.json', 'operator', 'admin')],
    ['an asset differs', () => shop.folder.write({ 'assets/chart/Chart.yaml': 'name: b' })],
    ['it has another file of Terraform', () => shop.folder.write({ 'override.tf': '' })],
    ['Terraform alone has applied or destroyed it', () => aws.put(state, 'another')],
    ['its state was restored, even with the same content', () => aws.put(state, 'applied')],
    ['its state is missing', () => aws.objects.delete(state)],
    ['Terraform was killed, and has left its lock', () => aws.put(`${state}.tflock`, '{}')],
    ['an apply has failed without writing the state', () => expect(apply(fail)).rejects.toThrow('failed')],
    ['an output that it reads has changed', () => outputs({ 'key-arn': 'b', unused: 'a' })],
    ['a group that it looks up was replaced', () => groups({ operator: 3, auditor: 2 })],
    ['the stack of that group was destroyed', () => groups({})],
    ['its record is missing', () => aws.objects.delete(record)],
    ['its record is damaged', () => aws.put(record, '{"sta')],
    ['its state cannot be read', () => aws.denied.add(`HEAD ${state}`)],
    [
      'a saved plan had no changes, but the state is newer',
      async () => {
        const inputs = await records().inputsOf(shop.stack);
        aws.put(state, 'another');
        await records().record(shop.stack, inputs);
      },
    ],
  ])('is planned if %s', async (_, event) => {
    await event();
    expect(await isLeftOut()).toBe(false);
  });

  test.each<[string, () => unknown]>([
    ['other outputs change', () => outputs({ 'key-arn': 'a', unused: 'b' })],
    ['other groups change', () => groups({ operator: 1, admin: 4 })],
    [
      'Terraform has left files',
      () => shop.folder.write({ '.terraform/x.tf': '', '.terraform.lock.hcl': '', plan: '' }),
    ],
  ])('is left out if only %s', async (_, event) => {
    await event();
    expect(await isLeftOut()).toBe(true);
  });

  test('is not applied by a role that cannot withdraw the record, unless there is none', async () => {
    aws.denied.add(`PUT ${record}`);
    await expect(apply(fail)).rejects.toThrow(/Cannot write s3:.*_applied\/trial-tenant-shop.json: access denied/);
    aws.objects.delete(record);
    await expect(apply(fail)).rejects.toThrow('failed');
  });
});

test('the digest is the same with charts in another folder', () => {
  const digest = (folder: string, chart: string) => {
    process.env['STRONGROOM_CHARTS'] = folder;
    return filesDigest(written('platform', { locals: { chart: `${folder}/${chart}` } }).stack, '.');
  };
  expect(digest('/home/ann/charts', 'vault')).toBe(digest('/srv/charts', 'vault'));
  expect(digest('/srv/charts', 'falco')).not.toBe(digest('/srv/charts', 'vault'));
});

test.each<[string, Block]>([
  ['a variable', { variable: { size: { default: 1 } } }],
  ['a file outside its folder', { locals: { text: '${file("../../../policy.hcl")}' } }],
  ['a module of a registry', { module: { vpc: { source: 'acme/vpc/aws' } } }],
  ['the state of another program', { data: { terraform_remote_state: { dns: { config: { key: 'dns.tfstate' } } } } }],
])('a stack that reads %s is always planned', (_, json) => {
  expect(hasOtherInputs(stackNamed('extra', { json }))).toBe(true);
});

test('every stack of the example project can be left out', () => {
  expect(synthesizeAll().stacks.flatMap((stack) => (hasOtherInputs(stack) ? stack.name : []))).toEqual([]);
});
