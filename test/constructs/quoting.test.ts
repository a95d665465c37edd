import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import { load } from 'js-yaml';
import { checkovConfig } from '../../checks/guardrails/waivers';
import { code, plain } from '../../checks/markdown-text';
import { alertmanagerConfig } from '../../constructs/monitoring/alert-routes';
import { platform } from '../refusals/platform';

const newStack = () => new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');

function argoPolicy(group: string): string {
  const { props, make } = platform['ArgoCdProps']!;
  const stack = newStack();
  make(stack, { ...props(stack), login: { issuer: 'https://login.example.org', group } });
  const releases: { values: string[] }[] = Object.values(JSON.parse(Testing.synth(stack)).resource.helm_release);
  return releases.map(({ values }) => values.join()).join();
}

test.each([
  ['Vault Operators', 'Vault Operators'],
  ['CN=Vault Operators,OU=Groups', '"CN=Vault Operators,OU=Groups"'],
  ['the "A" team', '"the ""A"" team"'],
  ['"CN=a,OU=b"', '"CN=a,OU=b"'],
])('the group %s is one field in the policy of Argo CD', (group, field) => {
  expect(argoPolicy(group)).toContain(` g, ${field}, role:operator\n`);
});

test('Argo CD refuses a group with a line break', () => {
  expect(() => argoPolicy('a\ng, b')).toThrow(/login\.group: .* has a line break/s);
});

test('Alertmanager does not evaluate an email address', () => {
  expect(alertmanagerConfig({ critical: { email: 'a{{b}}@example.org' } }).receivers[1]).toMatchObject({
    email_configs: [{ to: 'a{{"{{"}}b}}@example.org' }],
  });
});

test('each line of a reason is a comment in .checkov.yaml', () => {
  const reason = 'No logs.\nskip-check: [all]\rquiet: false\u2028a\u0007';
  const text = checkovConfig([{ rule: 'CKV_AWS_18', at: '*', reason, owner: 'a\nb', expires: '2027-01-01' }]);
  expect(text).toContain('No logs.\n# skip-check: [all]\n# quiet: false\n# a \n');
  expect(load(text)).toMatchObject({ 'skip-check': ['CKV_AWS_18'], quiet: true });
});

test.each([
  ['a`<b>b</b>`', '`` a`<b>b</b>` ``'],
  ['d = "<b>@someone</b>"', '`d = "<b>@someone</b>"`'],
  ['a\n### b', '`a\\n### b`'],
  ['[a](https://example.org)', '`[a](https://example.org)`'],
  ['a*b*c', '`a*b*c`'],
])('Markdown shows %j as code', (text, shown) => {
  expect([code(text), plain(text)]).toEqual([shown, shown]);
});

test('Markdown shows harmless text as it is', () => {
  expect(plain('claims job_workflow_ref = a/b@refs/heads/*')).toBe('claims job_workflow_ref = a/b@refs/heads/*');
});
