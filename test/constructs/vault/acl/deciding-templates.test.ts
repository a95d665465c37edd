import type { Request } from '../../../../constructs/vault/acl/acl';
import { decidingTemplates, identityFor } from '../../../../constructs/vault/acl/deciding-templates';
import { parse } from '../../../../constructs/vault/acl/parse';

const [team, id] = ['identity.entity.metadata.team', 'identity.entity.id'];

/** Returns the values that reverse the result, for rules that are written as `path policy; path policy`. */
function reversing(rules: string, path: string, op: Request['op'] = 'read') {
  const text = rules.replace(/(\S+) (\w+);?/g, 'path "$1" { policy = "$2" }');
  const policies = [{ name: 'p', rules: parse(text).rules }];
  const found = decidingTemplates(
    policies,
    { path, op },
    identityFor(path, {}),
    (acl) => acl.decide({ path, op }).allowed,
  );
  return found.map(({ identity, allowed }) => [identity, allowed]);
}

test.each([
  ['a deny', `a/* read; a/{{${team}}}/* deny`, 'a/hr/x', { [team]: 'hr' }, false],
  ['a grant', `+/{{${team}}}-{{${id}}} read`, 'a/hr-7', { [team]: 'hr', [id]: '7' }, true],
  ['a value with a slash', `a/b/c/* read; a/{{${team}}}/* deny`, 'a/b/c/x', { [team]: 'b/c' }, false],
  ['a template that repeats', `{{${team}}}/{{${team}}} read`, 'hr/hr', { [team]: 'hr' }, true],
  ['a rule on the same path', `a/hr read; a/{{${team}}} deny`, 'a/hr', { [team]: 'hr' }, false],
])('%s can decide', (_, rules, path, identity, allowed) => {
  expect(reversing(rules, path)).toEqual([[identity, allowed]]);
});

test('a rule without a slash can decide a list', () => {
  expect(reversing(`a/* read; a/{{${id}}} deny`, 'a/7/', 'list')).toEqual([[{ [id]: '7' }, false]]);
});

test('a narrower grant can take an operation away', () => {
  expect(reversing(`a/* write; a/{{${id}}} read`, 'a/7', 'update')).toEqual([[{ [id]: '7' }, false]]);
});

test.each([
  ['another path', `a/* read; b/{{${team}}} deny`, 'a/x'],
  ['a rule with the same result', `a/* read; a/{{${team}}} write`, 'a/x'],
  ['a rule with less priority', `a/x/y read; a/{{${team}}}/* deny`, 'a/x/y'],
  ['a grant that a deny for the same client overrides', `a/{{${id}}}/* read; a/{{${id}}}/x deny`, 'a/7/x'],
  ['an ID with a slash', `a/* read; a/{{${id}}} deny`, 'a/b/c'],
  ['a template that Vault does not have', 'a/* read; a/{{user}} deny', 'a/x'],
  ['a template that the request names', `a/{{${id}}} read`, `a/{{${id}}}`],
  ['a repeated template with two values', `{{${team}}}/{{${team}}} read`, 'hr/it'],
])('%s does not decide', (_, rules, path) => {
  expect(reversing(rules, path)).toEqual([]);
});
