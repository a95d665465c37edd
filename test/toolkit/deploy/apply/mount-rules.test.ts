import { emulatedAccount } from '../../../../bench/emulated-account';
import { listen } from '../../../../region/listen';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram } from '../../../cli/run-program';
import { config, Folder, smallProject } from '../../review/check/small-project';

const programs = new Folder();
const project = smallProject().replace(config, 'tags: {', 'disposable: true, tags: {').commit();
let aws: Awaited<ReturnType<typeof emulatedAccount>>;
let vault: Awaited<ReturnType<typeof listen>>;
let terraform: ReturnType<typeof fakeTerraform>;
/** The only path in the deployed policy of CI. */
let writable: string;

beforeAll(async () => {
  [aws, vault] = await Promise.all([emulatedAccount('444455556666'), listen()]);
  vault.server.on('request', (_, response) => {
    const policy = `path "${writable}" { capabilities = ["update"] }`;
    response.end(JSON.stringify({ initialized: true, sealed: false, data: { policies: ['ci-apply'], policy } }));
  });
});
beforeEach(() => {
  aws.objects.clear();
  terraform = fakeTerraform(programs.root);
  writable = 'other/config';
});
afterAll(() => Promise.all([aws.stop(), vault.stop()]));

const run = (command: string) => {
  const variables = {
    ...aws.variables,
    PATH: `${programs.root}:${process.env['PATH']}`,
    CDKTF_OUTDIR: '',
    VAULT_ADDR: vault.url,
    VAULT_TOKEN: 'token-of-ci',
    VAULT_CACERT: '',
  };
  return project.inside('.', () => runProgram(command.split(' '), variables));
};
const applied = () =>
  terraform.calls().flatMap(({ args, cwd }) => (args[0] === 'apply' ? cwd.split('/qa-').at(-1) : []));
const refusal = (text: string) => ({ status: 1, stderr: expect.stringContaining(text) });
const hasOldRules = () => project.read('cdktf.out/stacks/qa-vault/cdk.tf.json').includes('old/db/roles/+');
const deployOldRole = (part: string) => {
  const instances = [{ attributes: { backend: 'old/db', name: 'app' } }];
  const resources = [{ mode: 'managed', type: 'vault_database_secret_backend_role', name: 'app', instances }];
  aws.put(`/strongroom-qa-state-444455556666/qa/qa-${part}/terraform.tfstate`, JSON.stringify({ resources }));
};

test('a tenant with a new mount is refused without the stack vault', async () => {
  expect(await run('apply qa tenant-shop --yes')).toMatchObject(refusal('npx strongroom apply qa vault tenant-shop'));
  expect(terraform.calls()).toEqual([]);
  await run('apply qa vault tenant-shop --yes');
  expect(applied()).toEqual(['vault', 'tenant-shop']);
});

test.each(['shop/config', '+/config'])('a deployed rule for %s lets the tenant be applied alone', async (path) => {
  writable = path;
  expect(await run('apply qa tenant-shop --yes')).toMatchObject({ status: 0 });
});

test('the rules for a removed mount stay until its stack is applied', async () => {
  deployOldRole('tenant-shop');
  await run('apply qa vault --yes');
  expect([applied(), hasOldRules()]).toEqual([['vault'], true]);
  await run('apply qa vault tenant-shop --yes');
  expect([applied().slice(1), hasOldRules()]).toEqual([['vault', 'tenant-shop', 'vault'], false]);
});

test('saved plans can add a mount, and are refused if they drop rules too early', async () => {
  expect(await run('plan qa --save')).toMatchObject({ status: 0 });
  expect(await run('apply qa vault tenant-shop --saved --yes')).toMatchObject({ status: 0 });
  deployOldRole('tenant-shop');
  expect(await run('apply qa vault tenant-shop --saved --yes')).toMatchObject(refusal('without --saved'));
});

test('destroy has the steps for a removed tenant that wrote into an engine without rules', async () => {
  deployOldRole('tenant-old');
  expect(await run('destroy qa tenant-old --yes')).toMatchObject(refusal('npx strongroom apply qa vault'));
});
