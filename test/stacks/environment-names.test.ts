import { checkStacks } from '../../checks/guardrails/check';
import { readEnvironments } from '../../config/project';
import { prod } from '../../environments/prod';
import { synthesize } from '../../synth/synthesize';
import { example } from '../example/project';
import { smallEnvironment } from './small-project';

test('the longest name with hyphens fits all names in AWS and the permissions boundary, in the regions with the longest names', () => {
  const name = 'acme-prod-ap';
  const environments = readEnvironments([{ ...prod, name }], example);
  const { stacks } = synthesize({ project: example, environments });
  expect(checkStacks(stacks, example).findings).toEqual([]);
  expect(stacks.map(({ part }) => part)).toEqual(expect.arrayContaining(['network', 'vault-server', 'tenant-kgc']));
  const longest = (type: string, field: string) =>
    Math.max(...stacks.flatMap((stack) => stack.resources(type).map(({ config }) => String(config[field]).length)));
  expect(longest('aws_s3_bucket', 'bucket')).toBeLessThanOrEqual(63);
  expect(longest('aws_iam_role', 'name')).toBeLessThanOrEqual(64);
  expect(longest('aws_iam_policy', 'policy')).toBeLessThanOrEqual(6144);
});

test.each([
  [['acme', 'acme-prod'], false],
  [['acme-prod-eu', 'acme-prod'], false],
  [['acme-pro', 'acme-prod'], true],
])('a project can have the names %j: %s', (names, isValid) => {
  const inputs = names.map((name, index) => ({
    ...smallEnvironment,
    ...{ name, account: `98765432109${index}`, network: { cidr: `10.${index}.0.0/16`, nat: 'single' } },
  }));
  const read = expect(() => readEnvironments(inputs, example));
  (isValid ? read.not : read).toThrow('would begin like those of');
});
