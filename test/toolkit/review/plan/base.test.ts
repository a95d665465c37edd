import { readFileSync } from 'node:fs';
import { runProgram } from '../../../cli/run-program';
import { commitWith } from '../../../synth/commit-with';

const noLogin = {
  ...Object.fromEntries(Object.keys(process.env).flatMap((name) => (name.startsWith('AWS_') ? [[name, '']] : []))),
  AWS_CONFIG_FILE: '/dev/null',
  AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
  AWS_EC2_METADATA_DISABLED: 'true',
};

test('a pull request is compared with its base branch without credentials, and the comment says so', async () => {
  const file = 'tenants/kgc.ts';
  const narrower = readFileSync(file, 'utf8').replace(
    'secret.grantRead(',
    'if (principal === rotator) secret.grantRead(',
  );
  const base = commitWith(file, narrower);
  const { status, stdout } = await runProgram(['plan', 'dev', 'staging', '--since', base, '--comment'], noLogin);
  expect(status).toBe(2);
  expect(stdout).toMatch(/^### 4 of \d+ stacks change$/m);
  expect(stdout).toContain('`kgc-read`: read on `kgc/data/api-credentials`, `kgc/data/database-credentials`, ');
  expect(stdout).toContain('without credentials');
}, 180_000);

test('a branch that does not exist is one sentence', async () => {
  const { status, stderr } = await runProgram(['plan', 'dev', '--base', 'no-such-branch']);
  expect([status, stderr]).toEqual([1, expect.stringContaining("There is no commit 'no-such-branch' here.")]);
});
