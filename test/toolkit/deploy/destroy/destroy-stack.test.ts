import { emulatedAccount } from '../../../../bench/emulated-account';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram } from '../../../cli/run-program';
import { config, Folder, smallProject } from '../../review/check/small-project';

const programs = new Folder();
const bucket = '/strongroom-qa-state-444455556666';
let aws: Awaited<ReturnType<typeof emulatedAccount>>;
let terraform: ReturnType<typeof fakeTerraform>;

/** The emulated caller has the role `ci`. */
const ofCi =
  "logins: { oidc: {}, github: {}, roleArns: { 'ci-apply': ['arn:aws:iam::444455556666:role/ci'] } }, tags: {";
const outsider = smallProject();
const admin = smallProject().replace(config, 'tags: {', ofCi);

const deploy = (part: string, type: string, attributes: object) => {
  const provider = `provider["registry.terraform.io/hashicorp/${type.split('_')[0]}"]`;
  const resources = [{ mode: 'managed', type, name: 'it', provider, instances: [{ attributes }] }];
  aws.put(`${bucket}/qa/qa-${part}/terraform.tfstate`, JSON.stringify({ resources }));
};
const destroy = (project: Folder, part: string, answer = `qa-${part}`) => {
  const variables = { ...aws.variables, PATH: `${programs.root}:${process.env['PATH']}`, CDKTF_OUTDIR: '' };
  return project.inside('.', () => runProgram(['destroy', 'qa', part], variables, `${answer}\n`, true));
};
const commands = () => terraform.calls().map(({ args }) => args[0]);
const refusal = (text: string) => ({ status: 1, stderr: expect.stringContaining(text) });

beforeAll(async () => {
  aws = await emulatedAccount('444455556666');
});
beforeEach(() => {
  aws.objects.clear();
  terraform = fakeTerraform(programs.root);
  deploy('gitops', 'helm_release', { name: 'external-secrets' });
});
afterAll(() => aws.stop());

test('a part that the program no longer has is destroyed, and the record of its last apply is withdrawn', async () => {
  aws.put(`${bucket}/_applied/qa-gitops.json`, '{"state":"1"}');
  expect(await destroy(admin, 'gitops')).toMatchObject({ status: 0, stdout: 'qa-gitops is destroyed.\n' });
  expect(commands()).toEqual(['init', 'plan', 'apply']);
  expect(String(aws.objects.get(`${bucket}/_applied/qa-gitops.json`)?.body)).toBe('{}');
  expect(admin.has('.strongroom/destroy-stack/stacks/qa-gitops')).toBe(false);
});

test('nothing is destroyed without the name of the stack, or if the plan fails', async () => {
  expect(await destroy(admin, 'gitops', 'qa')).toMatchObject(refusal('you did not confirm'));
  expect(commands()).toEqual(['init', 'plan']);
  terraform = fakeTerraform(programs.root, { plan: ['Error: Kubernetes cluster unreachable', 1] });
  expect(await destroy(admin, 'gitops')).toMatchObject(refusal('Nothing was destroyed.'));
  expect(commands()).toEqual(['init', 'plan']);
});

test('a stack stays while another has its custom resources, or an object in its mount', async () => {
  deploy('tenant-shop', 'helm_release', { name: 'shop', values: ['apiVersion: external-secrets.io/v1'] });
  expect(await destroy(admin, 'gitops')).toMatchObject(refusal('qa-tenant-shop has resources of external-secrets.io.'));
  deploy('tenant-old', 'vault_mount', { path: 'shop' });
  deploy('tenant-shop', 'vault_kv_secret_backend_v2', { mount: 'shop' });
  expect(await destroy(admin, 'tenant-old')).toMatchObject(refusal("qa-tenant-shop has the object 'shop/config'"));
  expect(commands()).toEqual([]);
});

test('a caller without the rights learns who has them', async () => {
  expect(await destroy(outsider, 'gitops')).toMatchObject(refusal('role/strongroom-qa-ci-apply'));
  deploy('reports', 'aws_s3_bucket', {});
  expect(await destroy(admin, 'reports')).toMatchObject(
    refusal('cannot delete aws_s3_bucket.it. Run this as break-glass'),
  );
  expect(commands()).toEqual([]);
});

test('an unknown stack is a mistake, and one that is not deployed is none', async () => {
  expect(await destroy(admin, 'tenant-shp')).toMatchObject(refusal('Did you mean tenant-shop?'));
  expect(await destroy(admin, 'tenant-shop')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('not deployed'),
  });
});
