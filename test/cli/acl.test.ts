import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runProgram } from './run-program';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const acl = (args: readonly string[], input = '') => runProgram(['acl', ...args], {}, input);
const file = (name: string, text: string | Buffer) => {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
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
  [['lint', join(folder, 'none.hcl')], "none.hcl' does not exist. Check its name."],
  [['can', '--policy', folder, '--path', 'a', '--op', 'read'], `'${folder}' is a folder. Name a file.`],
  [['lint', dirname(file('other/package.json', '{}'))], "other' has no policy in a file that ends in .hcl or .json."],
  [['lint', file('mark.hcl', '\uFEFFpath "a" {}')], 'is UTF-8 with a byte order mark, which Vault refuses.'],
  [['lint', file('wide16.hcl', Buffer.from('\uFEFFpath "a" {}', 'utf16le'))], 'is UTF-16LE, which Vault refuses.'],
  [['lint', file('latin.hcl', Buffer.from('# für\n', 'latin1'))], 'is not valid UTF-8 at line 1, column 4.'],
  [['lint', file('nothing.hcl', '')], 'is empty, and Vault refuses an empty policy.'],
  [['lint', file('large.hcl', '#'.repeat(2 ** 20 + 1))], 'is larger than 1 MiB, the limit for a policy in Vault.'],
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
    ['{"policies":[],"path":"a","op":"read","body":{}}', "there is no field 'body'. Use 'policies', "],
    ['{"policies":[],"path":"a","op":"read","\\u006fp":"list"}', "the field 'op' is given twice."],
    ['{"policies":[],"path":"a","op":"read","data":{"x":1,"x":2}}', "the field 'x' is given twice."],
    [`{"policies":[],"path":"a","op":"read","data":{"x":${'['.repeat(200)}${']'.repeat(200)}}}`, 'deeper than 100'],
    ['{"policies":[],"path":"/v1/a","op":"read"}', "path: '/v1/a' is not an API path."],
    ['{"policies":[],"path":"a","op":"read","identity":{"team":"a"}}', "identity: 'team' is not a template"],
    ['{"policies":[""],"path":"a","op":"read"}', 'policies.0: the policy is empty, which Vault refuses.'],
    ['[]', '[] is not an object. '],
    ['{"policies":"a","path":"a","op":"read"}', "policies: 'a' is not a list. "],
    ['{"policies":[],"path":"a","op":"write"}', "op: 'write' is not possible here. Use 'read', "],
    ['{"policies":["#","path"],"path":"a","op":"read"}', "policies.1: line 1: expected '=' or '{' after path"],
    ['{"policies":[],"path":"a","op":"read","data":[]}', 'data: [] is not an object. '],
  ] as const;
  const lines = [good, ...bad.map(([line]) => line), good.replace('"a","op"', '"\u2028","op"'), good];
  const { stdout } = await acl(['decide'], `\uFEFF${lines.join('\r\n\r\n')}\n\n`);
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
  const lines = stdout.replaceAll(folder, '').split('\n');
  expect(lines.length).toBeGreaterThan(4);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});

test('lint exits with 2 if it finds something, and merges the files only with --together', async () => {
  const apart = await acl(['lint', audit, base]);
  expect(apart.stdout).toContain(
    `${base}:4: shadowing-exact "kv/app"\n  The rule hides "kv/*" (base line 1), which grants list`,
  );
  expect([apart.status, apart.stdout.trim().split('\n').at(-1)]).toEqual([2, '2 files, 2 findings']);
  const fine = file('fine.hcl', 'path "kv/*" { capabilities = ["deny"] }');
  const app = file('exception.hcl', 'path "kv/app" { capabilities = ["update"] }');
  expect(await acl(['lint', fine, app])).toMatchObject({ status: 0, stdout: '2 files, no findings\n' });
  const together = await acl(['lint', '--together', '--json', fine, app]);
  expect(JSON.parse(together.stdout)).toMatchObject([{ lint: 'shadowed-deny', policy: 'fine', path: 'kv/*' }]);
  expect(together.status).toBe(2);
});

test.each(['path “a” {}', "path 'a' {}"])('lint of a folder reports the broken policy %s', async (text) => {
  file('quotes/good.hcl', 'path "a" { capabilities = ["read"] }');
  const broken = file('quotes/broken.hcl', text);
  const { stderr, status } = await acl(['lint', join(folder, 'quotes')]);
  expect([stderr, status]).toEqual([expect.stringContaining(`${broken}, line 1`), 1]);
});

test('lint reports rules that a comment swallows, because the lines end with CR', async () => {
  const policy = file('old-mac.hcl', '# Orders\rpath "a" { capabilities = ["read"] }\r');
  const { stdout } = await acl(['lint', '--json', policy]);
  expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ lint: 'ignored-text', line: 1 }));
});

test('lint searches folders, and reports the other files after one that it cannot read', async () => {
  const text = '\npath "orders/data/*" { capabilities = ["list"] }';
  const [east, west] = [file('tree/east/app.hcl', text), file('tree/west/app.hcl', text)];
  const typo = file('tree/broken.hcl', 'path "a" { capabilties = [] }');
  file('tree/server.hcl', 'storage "raft" {\n  path = "/data"\n}');
  file('tree/.terraform/app.hcl', text);
  for (const flags of [[], ['--together']]) {
    const { stdout, stderr, status } = await acl(['lint', '--json', ...flags, join(folder, 'tree'), east]);
    const files = flags.length > 0 ? [east] : [east, west];
    expect(JSON.parse(stdout)).toMatchObject(files.map((name) => ({ file: name, policy: 'app', line: 2 })));
    expect(stderr.trim().split('\n')).toEqual([
      expect.stringContaining(`${typo}, line 1: path "a": invalid key`),
      `Skipped 1 file without a path stanza: ${join(folder, 'tree/server.hcl')}`,
    ]);
    expect(status).toBe(1);
  }
});

test('the body of an API call is read, and text that Vault ignores is named by each command', async () => {
  const text = '{"path": {"a": {"policy": "read"}\n"b": {"policy": "read"}}}';
  const body = file('body.json', JSON.stringify({ data: { name: 'body', policy: text } }));
  expect((await acl(['lint', body])).stdout).toContain(`${body}:2: ignored-text\n  a comma is missing.`);
  const can = await acl(['can', '--policy', body, '--path', 'b', '--op', 'read']);
  expect([can.status, can.stderr]).toEqual([1, expect.stringContaining('line 2: a comma is missing.')]);
  const { stdout } = await acl(['decide'], JSON.stringify({ policies: [text], path: 'b', op: 'read' }));
  expect(JSON.parse(stdout)).toMatchObject({ allowed: false, warnings: [expect.stringContaining('a comma')] });
});

test('a template that can deny a request keeps can and decide from allowing it', async () => {
  const name = 'identity.entity.name';
  const text = `path "hr/*" { policy = "read" }\npath "hr/reviews/{{${name}}}" { policy = "deny" }`;
  const policy = file('hr.hcl', text);
  const can = (...more: string[]) =>
    acl(['can', '--policy', policy, '--path', 'hr/reviews/ana', '--op', 'read', ...more]);
  const open = await can('--json');
  expect(JSON.parse(open.stdout)).toMatchObject({ allowed: false, dependsOn: [{ identity: { [name]: 'ana' } }] });
  const statuses = [open.status];
  for (const value of ['ana', 'ben', '']) statuses.push((await can('--identity', `${name}=${value}`)).status);
  expect(statuses).toEqual([1, 1, 0, 0]);

  const request = { policies: [text], path: 'hr/reviews/ana', op: 'read' };
  const input = [request, { ...request, identity: { [name]: 'ben' } }].map((one) => JSON.stringify(one)).join('\n');
  expect((await acl(['decide'], input)).stdout.trim().split('\n')).toEqual([
    `{"allowed":false,"sudo":false,"capabilities":["read","list"],"depends_on":["${name}"]}`,
    '{"allowed":true,"sudo":false,"capabilities":["read","list"]}',
  ]);
});

test.each([
  [['--path', 'a', '--path', 'b'], 'The option --path is given twice.'],
  [['--path', 'kv/app?version=2'], "--path: 'kv/app?version=2' has a query."],
  [['--path', 'kv/../sys/seal'], "has '//', '.' or '..'"],
  [['--path', 'a', '--data', '{"x":1,"x":2}'], "--data: the field 'x' is given twice."],
  [['--path', 'a', '--identity', 'identity.entity.id'], "--identity: 'identity.entity.id' has no value."],
  [['--path', 'a', '--identity', 'team=a'], "--identity: 'team' is not a template of Vault."],
])('can refuses the ambiguous request %j', async (args, message) => {
  const result = await acl(['can', '--policy', base, '--op', 'read', ...args]);
  expect(result).toEqual({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
});

test('decide stops at a line that is too long, after the answers to the lines before it', async () => {
  const result = await acl(['decide'], `{"policies":[],"path":"a","op":"read"}\n${'a'.repeat(2 ** 22 + 1)}`);
  expect(result).toEqual({
    status: 1,
    stdout: '{"allowed":false,"sudo":false,"capabilities":["deny"]}\n',
    stderr: expect.stringContaining('Line 2 of standard input is larger than 4 MiB'),
  });
});

const page = readFileSync('docs/guides/acl.md', 'utf8');
const examples = [...page.matchAll(/^```console\n\$ npx strongroom acl ([^\n]+)\n(.*?)^```$/gms)].map(
  ([, command, output]) => [command!, output!] as const,
);

test.each(examples)('docs/guides/acl.md shows the output of acl %s', async (command, output) => {
  const policy = file('app.hcl', /```hcl\n(.*?)```/s.exec(page)![1]!);
  const [args, input = ''] = command.split(" <<< '");
  const { stdout } = await acl(args!.replace('app.hcl', policy).split(' '), input.slice(0, -1));
  expect(stdout.replace(policy, 'app.hcl')).toBe(output);
});

test('docs/guides/acl.md shows every command, and decide with the example of its help', async () => {
  expect(examples.map(([command]) => command.split(' ')[0])).toEqual(['can', 'can', 'lint', 'decide']);
  expect((await acl(['decide', '--help'])).stdout).toContain(`strongroom acl ${examples.at(-1)![0]}`);
});
