import { parse, parseWith } from '../../../../constructs/vault/acl/parse';

const rulesOf = (text: string) => parse(text).rules;

test('HCL is read with comments, commas, blocks, text over lines and every kind of value', () => {
  const text = `
# who
name = "app"
path "/kv/data/+/x*" { /* what */
  capabilities = ["create", "update",], comment = <<-EOT
    Over
      lines
    EOT
  allowed_parameters { "TTL" = ["1h", 0x10, 010, -2.5e1, true, ["a"], { "k" = "v" }] }
  "required_parameters" = [1]
  min_wrapping_ttl = "1m30.5s"
  max_wrapping_ttl = "1d" // enough
}
path plain { capabilities = [] }`;
  expect(rulesOf(text)).toEqual([
    {
      path: 'kv/data/+/x*',
      line: 4,
      comment: 'Over\n  lines\n',
      capabilities: ['update', 'create'],
      allowedParameters: { ttl: ['1h', -25, 16, 8, ['a'], true, { k: 'v' }] },
      requiredParameters: ['1'],
      minWrappingTtlSeconds: 90.5,
      maxWrappingTtlSeconds: 86_400,
    },
    { path: 'plain', line: 14, capabilities: [] },
  ]);
});

test('JSON is read as an object of paths and as a list of such objects', () => {
  const stanza = '{"capabilities": ["read"], "allowed_parameters": {"a": ["é/\\u00e9", 1]}}';
  const object = rulesOf(`{"path": {\n"a/*": ${stanza}}}`);
  expect(rulesOf(`{"path": [\n{"a/*": ${stanza}}]}`)).toEqual(object);
  expect(object).toEqual([{ path: 'a/*', line: 2, capabilities: ['read'], allowedParameters: { a: ['é/é', 1] } }]);
});

test.each([
  ['read', ['read', 'list']],
  ['write', ['read', 'list', 'update', 'delete', 'create']],
  ['sudo', ['sudo', 'read', 'list', 'update', 'delete', 'create']],
  ['deny', ['deny']],
])('the legacy policy = "%s" adds its capabilities', (policy, capabilities) => {
  expect(rulesOf(`path "a" { policy = "${policy}" }`)[0]!.capabilities).toEqual(capabilities);
  expect(rulesOf(`path "a" { policy = "${policy}" capabilities = ["patch"] }`)[0]!.capabilities).toEqual(
    policy === 'deny' ? ['deny'] : [...capabilities, 'patch'],
  );
});

test('a deny overrides everything beside it, also invalid capabilities after it', () => {
  const text =
    'path "a" { capabilities = ["read", "deny", "nonsense"] allowed_parameters = { "x" = [] } max_wrapping_ttl = "x" }';
  expect(rulesOf(text)).toEqual([{ path: 'a', line: 1, capabilities: ['deny'] }]);
});

test('an interpolation stays as it is, and escape sequences outside of it are replaced', () => {
  expect(rulesOf('path "a${"b"}\\t\\u00e9\\x41\\101\\U0001f511" { capabilities = [] }')[0]!.path).toBe(
    'a${"b"}\té\x41A🔑',
  );
});

/** Vault 2.0.1 refuses these texts, except the last ones. */
test.each([
  ['path "a" {\n capabilities = ["reed"] }', 'line 1: invalid capability "reed". Use sudo, read,'],
  ['\npath "a" {\n\n capabilties = [] }', 'line 4: path "a": invalid key "capabilties". Use comment, policy,'],
  ['paths "a" {}', 'line 1: invalid key "paths". A policy has stanzas only: path "…" { … }.'],
  ['path "a/+*" {}', 'line 1: path "a/+*": invalid use of wildcards (\'+*\' is forbidden)'],
  ['path "a/{{b" {}', 'line 1: path "a/{{b": unbalanced templating characters'],
  ['path "a}}/{{b" {}', 'line 1: path "a}}/{{b": unbalanced templating characters'],
  ['path "a" { min_wrapping_ttl = "2m" max_wrapping_ttl = 60 }', 'max_wrapping_ttl (60 s) cannot be less than min'],
  ['path "a" { min_wrapping_ttl = "soon" }', "error parsing min_wrapping_ttl: 'soon' is not a duration"],
  ['path "a" { policy = "none" }', 'line 1: invalid policy "none". Use capabilities instead.'],
  ['path "a" {\n capabilities = []\n capabilities = [] }', "line 3: 'capabilities' is already set on line 2."],
  ['path "a" { allowed_parameters = { "x" = [] "x" = [] } }', "line 1: 'x' is already set on line 1"],
  ['path "a" { capabilities = "read" }', 'line 1: capabilities must be a list. Write capabilities = ["…"].'],
  ['path "a" { capabilities = ["read" "list"] }', "line 1: expected ',' or ']', found 'list'."],
  ['path "a" { capabilities = [read] }', "line 1: expected a value, found 'read'."],
  ['path "a" { capabilities: [] }', "line 1: unexpected ': '."],
  ['path "a" = {}', "line 1: expected '{' after path a, found '='."],
  ['path = { "a" = {} }', 'line 1: a stanza has one path and one block'],
  ['path "a" {', "line 1: expected a name or '}', found the end of the text."],
  ['path "a {}', 'line 1: a string is not closed'],
  ['path "a\\q" {}', "line 1: '\\q' is not an escape sequence. Write \\\\ for a backslash."],
  ['path "a${b" {}', "line 1: a string has '${' without '}'."],
  ['hello', "line 1: expected '=' or '{' after hello, found the end of the text."],
  ['path "a" { allowed_parameters = { "x" = "v" } }', "the values of 'x' must be a list. Write [] for any value."],
  ['path "a" { required_parameters = [true] }', 'line 1: required_parameters must be a list of strings.'],
  ['path "a" { control_group = { factor "f" { identity { approvals = 1 } } } }', 'factor "f" must provide an identity'],
  ['path "a" { control_group = {} }', 'line 1: no control group factors provided'],
  ['\uFEFFpath "a" {}', 'line 1: Vault refuses the byte order mark'],
  ['\npath “a” {}', 'line 2: Vault refuses the character U+201C here. Use straight quotes'],
  ['path\u00a0"a" {}', 'line 1: Vault refuses the character U+00A0 here.'],
  ['#\n# \0', 'line 2: Vault refuses the character U+0000 here.'],
  ['path "a" {} /* open', 'line 1: a comment is not closed.'],
  ['name = true', 'line 1: name must be a string.'],
  ['path "a" { comment = <<-E\nx\nE\n}', 'the heredoc has no end. Write E on a line of its own, indented.'],
  ['path "a" { capabilities = ["deny"] required_parameters = "x" }', 'required_parameters must be a list.'],
  ['path "a" { max_wrapping_ttl = 99999999999 }', "'99999999999' is not a duration"],
  [`path "a" { max_wrapping_ttl = "${'11s'.repeat(60)}x" }`, 'is not a duration'],
  ['{"path": {"a\\/b": {}}}', "line 1: '\\/' is not an escape sequence. Vault refuses it, also in JSON."],
  ['{\n// why\n"path": {}}', 'line 2: Vault refuses comments in JSON.'],
  ['{"path": []}', 'line 1: each path has one object'],
  ['{"path": {"a": {"allowed_parameters": {"x": []}}}}', 'line 1: each path has one object'],
  // Vault accepts these.
  ['path "a" { allowed_parameters = { "x" = [] "X" = [] } }', "'x' is set twice. Vault ignores case, and keeps one at"],
  ['{"path": {"a": {"capabilities": ["read"}}}', "line 1: expected a value, found '}'."],
])('%j is refused', (text, message) => {
  expect(() => parse(text)).toThrow(message);
});

const read = { path: 'a', capabilities: ['read'] };
const both = { path: 'a', capabilities: ['read', 'list'] };

/** Vault 2.0.1 accepts these texts, with these rules. */
test.each<[string, object[]]>([
  ['path "a" { capabilities = [,"read",,"list"] }', [both]],
  ['path "a" { capabilities = ["read"] "capabilities" = ["list"] }', [both]],
  ['path "a" { capabilities = ["read"] policy = "" comment = true }', [read]],
  ['path "\\xc3\\xa9" {\r\n capabilities = {}\r\n}\r\n', [{ path: 'é', capabilities: [] }]],
  ['path "a" { max_wrapping_ttl = "+90s" min_wrapping_ttl = "1μs" }', [{ maxWrappingTtlSeconds: 90 }]],
  [
    'path "a" { denied_parameters { x = ["1"] } denied_parameters { x = ["2"] y = [] } }',
    [{ deniedParameters: { x: ['1', '2'], y: [] } }],
  ],
  ['{"path": {"a": {"capabilities": ["read",],},},}', [read]],
  ['{"path": {"a": {"capabilities": ["read"], "capabilities": ["list"], "policy": null}}}', [both]],
  ['{"path": {"a": {"capabilities": ["read"]}}, "path": {"a": {"capabilities": ["read"]}}}', [read, read]],
  [
    '{"path": {"a": {"capabilities": [], "allowed_parameters": [{"x": ["1"]}, {"y": []}]}}}',
    [{ allowedParameters: { x: ['1'], y: [] } }],
  ],
  [
    '{"path": {"a": {"policy": "read", "control_group": [{"factor": [{"f": [{"identity": [{"group_ids": ["g"], "approvals": 1}]}]}]}]}}}',
    [{ controlGroup: { factors: [{ name: 'f', groupIds: ['g'], approvals: 1 }] } }],
  ],
])('%j is read', (text, rules) => {
  expect(rulesOf(text)).toMatchObject(rules);
});

/** Vault 2.0.1 accepts these texts too, and applies only these rules. */
test.each<[string, string, object[]]>([
  ['path "a" "b" { capabilities = ["read"] }', 'Vault ignores "b".', [read]],
  ['path { capabilities = ["read"] }', "a rule for the path 'path'", [{ ...read, path: 'path' }]],
  ['path "a" { capabilities = ["read"] max_wrapping_ttl = "-5s" }', 'max_wrapping_ttl is negative', [read]],
  ['{"path": {"a": {"policy": "deny", "policy": "read"}}}', 'Vault uses the last value', [both]],
  ['{"path": {"a": {"policy": "read"} "b": {"policy": "deny"}}}', 'a comma is missing', [both]],
  ['{"path": {"a": {"policy": "read"}}} {"path": {"b": {}}}', 'text follows the end', [both]],
  ['{"path": {"a": {"policy": "read"}}', "a '}' is missing", [both]],
])('%j has a part that Vault ignores', (text, message, rules) => {
  const ignored: string[] = [];
  expect(parseWith(text, (_, part) => ignored.push(part)).merged()).toEqual(rules);
  expect(ignored).toEqual([expect.stringContaining(message)]);
  expect(() => parse(text)).toThrow(message);
});

test('a boolean in a list in JSON is dropped as in Vault, so that any value is allowed', () => {
  const text = '{"path": {"a": {"policy": "write",\n"allowed_parameters": {"renewable": [false]}}}}';
  const lines: number[] = [];
  parseWith(text, (line) => lines.push(line));
  expect([lines, rulesOf(text)[0]!.allowedParameters]).toEqual([[2], { renewable: [] }]);
});

test.each([
  ['lists', `path "a" { allowed_parameters = { a = ${'['.repeat(20_000)}`],
  ['blocks', 'a { '.repeat(20_000)],
  ['labels', `${'a '.repeat(20_000)}{}`],
  ['lists in JSON', `{"path": ${'['.repeat(20_000)}`],
  ['objects in JSON', '{"a": '.repeat(20_000)],
])('deeply nested %s are refused with the limit', (_, text) => {
  expect(() => parse(text)).toThrow('line 1: lists and blocks are nested deeper than 100 levels, the limit.');
});
