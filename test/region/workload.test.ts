import { findReader, readerPod } from '../../region/workload';
import { synthesizeAll } from '../all-stacks';

const stacks = synthesizeAll().stacks.filter(({ environment }) => environment.name === 'dev');

test('a workload is found with a secret that it may read', () => {
  const reader = findReader(stacks)!;
  expect(reader.login).toMatch(/^auth\/.+\/login$/);
  expect(reader.secret).toMatch(/.+\/.+/);
});

test('an environment without tenants has no such workload', () => {
  expect(findReader(stacks.filter(({ part }) => !part.startsWith('tenant-')))).toBeUndefined();
});

test('its pod prints no value of the secret', () => {
  const pod = readerPod(findReader(stacks)!, 'certificate');
  expect(pod).toContain('vault kv get \\"$SECRET\\" > /dev/null');
});
