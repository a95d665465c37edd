import { environmentNamed } from '../../../../synth/synthesize';
import { refuseForeignState } from '../../../../toolkit/deploy/init/vault-state';
import { useAws } from '../../../cli/use-aws';
import { targetOf } from '../../../context';
import { loadEnvironments } from '../../../example/project';
import { awsStub } from '../../../servers/aws-stub';

const dev = environmentNamed(loadEnvironments(), 'dev');
const key = 'strongroom-dev-state-333344445555/dev/dev-vault/terraform.tfstate';
let resources: readonly object[] | undefined;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  const noKey = { status: 404, body: '<Error><Code>NoSuchKey</Code><Message>gone</Message></Error>' };
  stub = await awsStub(() => ({
    [`GET /${key}`]: resources ? { body: { version: 4, serial: 7, lineage: 'one', resources } } : noKey,
    [`PUT /${key}`]: {},
  }));
});
useAws(() => stub.url);
afterAll(() => stub.stop());

test('the state of a new Vault must be empty', async () => {
  for (const empty of [undefined, []]) {
    resources = empty;
    await (await refuseForeignState(targetOf(dev), 'dev-vault'))();
  }
  resources = [{ type: 'vault_policy' }];
  await expect(refuseForeignState(targetOf(dev), 'dev-vault')).rejects.toThrow(
    `Vault is new, but its state s3://${key} has 1 resource.`,
  );
});

test('to start over, the state is replaced by a newer one without resources', async () => {
  resources = [{ type: 'vault_policy' }];
  const empty = await refuseForeignState(targetOf(dev), 'dev-vault', true);
  await empty();
  expect(JSON.parse(/\{.*\}/s.exec(stub.requests.at(-1)!)![0])).toMatchObject({
    serial: 8,
    lineage: 'one',
    resources: [],
  });
});
