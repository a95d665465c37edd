import { type Deployed, lockedUntil, logsOf, whatIsKept } from '../../../../toolkit/deploy/destroy/kept';
import { synthesizeAll } from '../../../all-stacks';
import { useAws } from '../../../cli/use-aws';
import { targetOf } from '../../../context';
import { loadEnvironments } from '../../../example/project';
import { type AwsAnswers, awsStub } from '../../../servers/aws-stub';

const { stacks } = synthesizeAll();
const environment = (name: string) => loadEnvironments().find((one) => one.name === name)!;
const stack = (name: string) => stacks.find((one) => one.name === name)!;
const deployed = (name: string): Deployed => ({
  stack: stack(name),
  addresses: stack(name)
    .allResources()
    .map(({ address }) => address),
});
const DAY = 86_400_000;

describe('locked snapshots', () => {
  let stub: Awaited<ReturnType<typeof awsStub>>;
  let answers: AwsAnswers = {};
  beforeAll(async () => {
    stub = await awsStub(() => answers);
  });
  afterAll(() => stub.stop());
  useAws(() => stub.url);

  const until = async (name: string, ...daysOld: readonly number[]) => {
    const contents = daysOld.map((days) => {
      const modified = new Date(Date.now() - days * DAY).toISOString();
      return `<Contents><Key>${days}</Key><LastModified>${modified}</LastModified></Contents>`;
    });
    const [first, ...others] = stack(`${name}-snapshots`).resources('aws_s3_bucket');
    const listing = (objects: readonly string[]) => ({
      body: `<ListBucketResult>${objects.join('')}</ListBucketResult>`,
    });
    answers = {
      [`GET /${first!.config['bucket']}`]: listing(contents),
      ...Object.fromEntries(others.map(({ config }) => [`GET /${config['bucket']}`, listing([])])),
    };
    const date = await lockedUntil(targetOf(environment(name)), stack(`${name}-snapshots`));
    return date && Math.round((Number(date) - Date.now()) / DAY);
  };

  test('stay until the lock of the newest one ends', async () => {
    const { retentionDays } = environment('dev').snapshots;
    expect(await until('dev', retentionDays + 5, 2, 10)).toBe(retentionDays - 2);
    expect(await until('dev', retentionDays + 1)).toBeUndefined();
    expect(await until('dev')).toBeUndefined();
  });

  test('of a disposable environment are deleted with it', async () => {
    expect(await until('local', 1)).toBeUndefined();
  });
});

test('the announcement has everything that outlives the command, with its last day', () => {
  const announced = (name: string, ...parts: readonly string[]) => {
    const all = parts.map((part) => deployed(`${name}-${part}`));
    const kept = whatIsKept(environment(name), all, new Date('2026-12-17T12:00:00Z'));
    return Array.from(kept, ({ until, what }) => `${until}: ${what}`);
  };
  const { recovery, vault } = environment('prod');
  expect(announced('prod', 'bootstrap', 'seal', 'network', 'vault-server')).toEqual([
    expect.stringMatching(/^2027-01-16: \d+ KMS keys\. Without the unseal key, nobody can restore a snapshot$/),
    `2027-01-16: ${Object.keys(recovery!.holders).length} recovery shares`,
    'you delete them: 1 log group, with keys',
    `you delete them: ${2 * vault.nodes} EBS volumes of Vault, with the tag KubernetesCluster=strongroom-prod`,
    'you delete them: the EBS volume of Prometheus, with the same tag',
    expect.stringContaining('IAM roles of people'),
  ]);
  expect(announced('prod', 'network')).toEqual(['you delete them: 1 log group, with keys']);
  expect(announced('dev', 'network')).toEqual(['2027-01-16: 1 KMS key']);
  expect(announced('local', 'seal').join()).not.toContain('recovery share');
});

test('production keeps its logs, with the keys that decrypt them', () => {
  const types = (name: string) =>
    logsOf(environment(name), deployed(`${name}-cluster`)).map((one) => one.split('.')[0]);
  // Those of the control plane, and those of pods.
  expect(types('prod').sort()).toEqual(
    ['aws_cloudwatch_log_group', 'aws_kms_alias', 'aws_kms_key'].flatMap((type) => [type, type]),
  );
  expect(types('dev')).toEqual([]);
});
