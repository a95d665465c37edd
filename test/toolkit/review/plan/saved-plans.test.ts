import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readPlans, savePlans } from '../../../../toolkit/review/plan/saved-plans';
import { synthesizeAll } from '../../../all-stacks';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { SECRET } from '../../../cli/run-program';
import { useAws } from '../../../cli/use-aws';
import { restoreAfterEach } from '../../../conditions';
import { targetOf } from '../../../context';
import { type AwsAnswers, awsStub } from '../../../servers/aws-stub';

restoreAfterEach();

const dev = synthesizeAll().environments.find(({ name }) => name === 'dev')!;
const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
let answers: AwsAnswers = {};
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  fakeTerraform(folder);
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
beforeEach(() => {
  process.env['PATH'] = `${folder}:${process.env['PATH']}`;
});
afterAll(async () => {
  await stub.stop();
  rmSync(folder, { recursive: true });
});

const object = '/strongroom-dev-plans-333344445555/4f2a1b3c.json';
const read = (status: number, body: string, digest?: string) => {
  answers = { [`GET ${object}`]: { status, body } };
  return readPlans(targetOf(dev), '4f2a1b3c', digest);
};
const save = async (file: Uint8Array) => {
  answers = { [`PUT ${object}`]: {} };
  const digest = await savePlans(targetOf(dev), '4f2a1b3c', {
    files: new Map([['dev-seal', file]]),
    inputs: {},
    leftOut: ['dev-network'],
  });
  const [, body = ''] = /(\{.*\})/s.exec(stub.requests.at(-1)!) ?? [];
  return { digest, body };
};

test('plans are read as they were saved', async () => {
  const { body, digest } = await save(Buffer.from([0, 255, 7]));
  expect(await read(200, body, digest)).toEqual({
    files: new Map([['dev-seal', Buffer.from([0, 255, 7])]]),
    inputs: {},
    leftOut: ['dev-network'],
  });
});

test('plans are saved encrypted, and S3 checks the owner of the bucket for both requests', async () => {
  await read(200, (await save(Buffer.from([1]))).body);
  const owner = { 'x-amz-expected-bucket-owner': '333344445555' };
  expect(stub.headers.slice(-2)).toMatchObject([{ ...owner, 'x-amz-server-side-encryption': 'aws:kms' }, owner]);
});

test('a refusal of S3 is reported as such', async () => {
  const body = '<Error><Code>AccessDenied</Code></Error>';
  await expect(read(403, body)).rejects.toThrow('Cannot read plans in the bucket');
  answers = { [`PUT ${object}`]: { status: 403, body } };
  await expect(savePlans(targetOf(dev), '4f2a1b3c', { files: new Map(), inputs: {}, leftOut: [] })).rejects.toThrow(
    'Cannot save plans in the bucket',
  );
});

test('plans that were saved again after their review are refused', async () => {
  const { digest } = await save(Buffer.from([1]));
  const { body } = await save(Buffer.from([2]));
  await expect(read(200, body, digest)).rejects.toThrow(
    `dev: the plans were saved again after the review of ${digest}.`,
  );
});

test.each([
  ['no plans', 404, '<Error><Code>NoSuchKey</Code></Error>', 'dev has no saved plans of the commit 4f2a1b3. Save and'],
  [
    'a truncated file',
    200,
    `{"terraform":"1.11.0","plans":{"dev-seal":"${SECRET}`,
    'dev: the saved plans are incomplete.',
  ],
  [
    ...['plans of another Terraform', 200, '{"terraform":"1.12.1","plans":{}}'],
    'dev: the plans were saved by Terraform 1.12.1, and this is 1.11.0. Use that version.',
  ],
  [
    ...['plans of OpenTofu', 200, '{"terraform":"1.11.0","product":"OpenTofu","plans":{}}'],
    'dev: the plans were saved by OpenTofu 1.11.0, and this is Terraform 1.11.0. Use that version.',
  ],
] as const)('%s cannot be applied, and one sentence says why', async (_, status, body, sentence) => {
  await expect(read(status, body)).rejects.toThrow(sentence);
  await expect(read(status, body)).rejects.not.toThrow(SECRET);
});
