import { tmpdir } from 'node:os';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { Policy } from '@cdktf/provider-vault/lib/policy';
import { TerraformStack, TerraformVariable, Testing } from 'cdktf';
import { policiesOf } from '../../../checks/access/principals';
import { check } from '../../../checks/guardrails/check';
import { fingerprint } from '../../../constructs/compliance/declared';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked, text } from '../../../constructs/vault/engines/kv-field';
import { Principal } from '../../../constructs/vault/principal';
import { declaredIn } from '../../../stacks/compliance-files';
import { SynthesizedStack } from '../../../synth/synthesized-stack';

function shop() {
  const stack = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'dev-shop');
  const team = new TerraformVariable(stack, 'team', {}).stringValue;
  const kv = new KvEngine(stack, 'kv', { path: 'shop' });
  const environment = { name: 'dev', account: '', disposable: true, production: false };
  const identity = { name: 'dev-shop', environment, dependencies: [], directory: '' };
  const synth = () => new SynthesizedStack(identity, JSON.parse(Testing.synth(stack)));
  const warnings = () =>
    stack.node.findAll().flatMap(({ node }) => node.metadata.filter(({ type }) => type.endsWith('warn')));
  return { stack, team, kv, synth, warnings };
}

test.each([
  ['a token', 'a-TEAM-${b}', 'a-${var.team}-$${b}', 0],
  ['a token after an open brace', '${b TEAM', '$${b ${var.team}', 0],
  ['a token after a dollar sign', '$TEAM', '${"$"}${var.team}', 0],
  ['an expression around a token', '${lower(TEAM)}', '${lower(var.team)}', 0],
  ['an escape', '$${b} ${b}', '$${b} $${b}', 1],
  ['the escape of a directive', '%%{b}', '%%{b}', 1],
  ['a declared variable', '${var.team}', '${var.team}', 1],
  ['an undeclared variable', '${var.teams}', '$${var.teams}', 0],
])('%s in a prop: %s is written as %s', (_, given, written, warned) => {
  const { kv, team, synth, warnings } = shop();
  kv.secret('a', { fields: { key: asked }, customMetadata: { note: given.replace('TEAM', () => team) } });
  synth();
  const [endpoint] = synth().resources('vault_generic_endpoint');
  expect((endpoint!.written ?? endpoint!.config)['data_json']).toContain(`"note":"${written}"`);
  expect(warnings()).toHaveLength(warned);
});

test('raw resources, overrides and setters keep their expressions', () => {
  const { stack, kv, synth } = shop();
  kv.secret('a', { fields: { url: text('${path.module}') } });
  new Policy(stack, 'raw', { name: 'raw', policy: '${path.module}' });
  new Policy(kv, 'inside', { name: 'inside', policy: '${local.policy}' });
  const mount = kv.node.findAll().find((one) => one instanceof Mount)!;
  mount.addOverride('namespace', '${path.module}');
  mount.description = '${terraform.workspace}';
  const escaped = synth()
    .allResources()
    .filter(({ written }) => written);
  expect(escaped.map(({ type }) => type)).toEqual(['vault_generic_endpoint']);
});

test('guardrails, the access report and the compliance job get the text of the user', () => {
  const { stack, kv, synth } = shop();
  kv.secret('a', { fields: { url: text('${db.host}/%{x}') } });
  const app = new Principal(stack, 'app');
  app.add(stack, { path: 'shop/data/${a}', capabilities: ['read'], comment: '$${b}' });
  const stacks = [synth()];
  expect(stacks[0]!.resources('vault_generic_endpoint')[0]!.config['data_json']).toContain('text:${db.host}/%{x}');
  expect(policiesOf(stacks).get('app')?.rules).toMatchObject([{ path: 'shop/data/${a}' }]);
  expect(JSON.stringify(check(stacks, [], '2026-11-22'))).not.toContain('vault_generic_endpoint');
  const inVault = String(stacks[0]!.resources('vault_policy')[0]!.config['policy']);
  expect(declaredIn('dev', [app]).policies).toEqual({ app: fingerprint(inVault) });
});
