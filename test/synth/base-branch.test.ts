import { existsSync, readFileSync } from 'node:fs';
import { stacksAt } from '../../synth/base-branch';
import { loadProject } from '../../synth/load-project';
import { commitWith } from './commit-with';

const baseStacks = (ref: string) => stacksAt(loadProject(), ref, () => {});

test('a commit that does not exist or cannot be synthesized is one sentence', () => {
  expect(() => baseStacks('no-such-branch')).toThrow("There is no commit 'no-such-branch' here. Fetch it first.");
  const broken = commitWith('main.ts', 'console.error("dev: network.cidr: wrong\\nmore"); process.exit(1);');
  expect(() => baseStacks(broken)).toThrow(
    /cannot be synthesized, so there is nothing to compare with: dev: network.cidr: wrong$/,
  );
});

test('a package that only the other commit needs is named', () => {
  expect(() => baseStacks(commitWith('main.ts', "import 'left-pad';"))).toThrow('it needs the package left-pad.');
});

test('another commit is synthesized with its dependencies, despite an expired waiver, and nothing of the checkout stays', () => {
  const waiver = "{ rule: 'SR-S3-01', at: '*', reason: 'A test.', owner: 'ann', expires: '2020-01-01' }";
  const config = readFileSync('strongroom.config.ts', 'utf8').replace(
    /(defineConfig\(.*?)environments,/s,
    `$1environments: environments.slice(0, 1), waivers: [${waiver}],`,
  );
  const stacks = baseStacks(commitWith('strongroom.config.ts', config));
  expect([...new Set(stacks.map(({ environment }) => environment.name))]).toEqual(['local']);
  const vault = stacks.find(({ name }) => name === 'local-vault');
  expect(vault).toMatchObject({ part: 'vault', dependencies: expect.arrayContaining(['local-vault-server']) });
  expect(existsSync(vault!.directory)).toBe(false);
});
