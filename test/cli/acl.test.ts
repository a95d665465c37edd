import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from './run-program';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const acl = (args: readonly string[], input = '') => runProgram(['acl', ...args], {}, input);
const file = (name: string, text: string) => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
const base = file(
  'base.hcl',
  'path "kv/*" {\n  capabilities = ["read", "list"]\n}\npath "kv/app" {\n  capabilities = ["read"]\n}\n',
);
const audit = file(
  'audit.json',
  '{"path": {"sys/audit/*": {"capabilities": ["update"]}, "kv/app": {"capabilities": ["update"]}}}',
);
const broken = file('broken.hcl', 'path "kv/*" {\n  capabilities = ["reed"]\n}\n');

test('can names the rule that decides, and the rules that match but do not apply', async () => {
  const { stdout, status } = await acl(['can', '--policy', base, audit, '--path', 'kv/app', '--op', 'delete']);
  expect(stdout.split('\n')).toEqual([
    'delete kv/app: denied',
    '  "kv/app" (base line 4, audit line 1) decides: it grants read, update, not delete.',
    '  "kv/*" (base line 1) [read, list] matches too, but does not apply: an exact path has priority over',
    '  wildcards.',
    '',
  ]);
  expect(status).toBe(1);
});

test('can adds the slash of a list, and requires sudo where the path needs it', async () => {
  const list = await acl(['can', '--policy', base, '--path', 'kv/app', '--op', 'list', '--json']);
  expect(JSON.parse(list.stdout)).toMatchObject({ allowed: false, rule: { path: 'kv/app', capabilities: ['read'] } });
  const sudo = await acl(['can', '--policy', audit, '--path', 'sys/audit/file', '--op', 'update']);
  expect(sudo.stdout).toContain(
    'update sys/audit/file: denied\n  "sys/audit/*" (audit line 1) decides: it grants update, but',
  );
});

test('can checks parameters and response wrapping', async () => {
  const limited = file(
    'limited.hcl',
    'path "a" { capabilities = ["update"] denied_parameters = { "x" = [] } max_wrapping_ttl = 60 }',
  );
  const can = async (...more: string[]) =>
    (await acl(['can', '--policy', limited, '--path', 'a', '--op', 'update', ...more])).stdout;
  expect(await can()).toContain('it grants update only if the response is wrapped, for at most 60 s');
  expect(await can('--wrap-ttl', '30')).toContain('update a: allowed');
  expect(await can('--wrap-ttl', '30', '--data', '{"X":1}')).toContain(
    'denied\n  "a" (limited line 1) decides: it denies the parameter \'X\'',
  );
});

test.each([
  [
    ['can', '--policy', broken, '--path', 'a', '--op', 'read'],
    `${broken}, line 1: invalid capability "reed". Use sudo,`,
  ],
  [
    ['lint', join(folder, 'none.hcl')],
    `Cannot read the policy file '${join(folder, 'none.hcl')}' (ENOENT). Check its name.`,
  ],
  [['lint', folder], `'${folder}' is a folder. Name a file.`],
])('a policy file with a mistake is refused in one line: %j', async (args, message) => {
  const { stderr, stdout, status } = await acl(args);
  expect(stderr).toContain(message);
  expect([stderr.trim().split('\n').length, stdout, status]).toEqual([1, '', 1]);
});

test('decide makes the decisions of a Vault server, in the order of the requests', async () => {
  const input = readFileSync('test/constructs/vault/acl/vectors.jsonl', 'utf8');
  const expected = input
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .map(({ allowed, sudo, capabilities }) => JSON.stringify({ allowed, sudo, capabilities }));
  expect((await acl(['decide'], input)).stdout.trim().split('\n')).toEqual(expected);
});

test('decide writes an error for an invalid line, and continues', async () => {
  const good = '{"policies":["path \\"a\\" { capabilities = [\\"read\\"] }"],"path":"a","op":"read"}';
  const bad = [
    ['nonsense', "'nonsense' is not JSON. Write {"],
    ['', "'' is not JSON. "],
    ['[]', '[] is not an object. '],
    ['{"policies":"a","path":"a","op":"read"}', "policies: 'a' is not a list. "],
    ['{"policies":[],"path":"a","op":"write"}', "op: 'write' is not possible here. Use 'read', "],
    ['{"policies":["","path"],"path":"a","op":"read"}', "policies.1: line 1: expected '=' or '{' after path"],
    ['{"policies":[],"path":"a","op":"read","data":[]}', 'data: [] is not an object. '],
  ] as const;
  const lines = [good, ...bad.map(([line]) => line), good.replace('"a","op"', '"\u2028","op"'), good];
  const { stdout } = await acl(['decide'], lines.join('\n'));
  const answers = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(answers).toHaveLength(lines.length);
  expect(answers[0]).toEqual({ allowed: true, sudo: false, capabilities: ['read'] });
  expect(answers.at(-1)).toEqual(answers[0]);
  bad.forEach(([, message], index) => {
    expect(answers[index + 1]).toEqual({ error: expect.stringContaining(message) });
  });
});

test('what lint finds fits 100 columns', async () => {
  const { stdout } = await acl(['lint', file('wide.hcl', 'path "kv/*/app" {\n  capabilities = ["read", "list"]\n}\n')]);
  const lines = stdout.split('\n');
  expect(lines.length).toBeGreaterThan(4);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});

test('lint exits with 2 if it finds something, and merges the files only with --together', async () => {
  const apart = await acl(['lint', audit, base]);
  expect(apart.stdout).toContain(
    'shadowing-exact base line 4 "kv/app"\n  The rule hides "kv/*" (base line 1), which grants list',
  );
  expect([apart.status, apart.stdout.trim().split('\n').at(-1)]).toEqual([2, '2 files, 1 finding']);
  const fine = file('fine.hcl', 'path "kv/*" { capabilities = ["deny"] }');
  expect(await acl(['lint', fine, audit])).toMatchObject({ status: 0, stdout: '2 files, no findings\n' });
  const together = await acl(['lint', '--together', '--json', fine, audit]);
  expect(JSON.parse(together.stdout)).toMatchObject([{ lint: 'shadowed-deny', policy: 'fine', path: 'kv/*' }]);
  expect(together.status).toBe(2);
});

const page = readFileSync('docs/acl.md', 'utf8');
const examples = [...page.matchAll(/^```console\n\$ npx strongroom acl ([^\n]+)\n(.*?)^```$/gms)].map(
  ([, command, output]) => [command!, output!] as const,
);

test.each(examples)('docs/acl.md shows the output of acl %s', async (command, output) => {
  const policy = file('app.hcl', /```hcl\n(.*?)```/s.exec(page)![1]!);
  const [args, input = ''] = command.split(" <<< '");
  const { stdout } = await acl(args!.replace('app.hcl', policy).split(' '), input.slice(0, -1));
  expect(stdout).toBe(output);
});

test('docs/acl.md shows every command, and decide with the example of its help', async () => {
  expect(examples.map(([command]) => command.split(' ')[0])).toEqual(['can', 'can', 'lint', 'decide']);
  expect((await acl(['decide', '--help'])).stdout).toContain(`strongroom acl ${examples.at(-1)![0]}`);
});
