import { nativeSyntax } from '../../../checks/scans/native-syntax';
import { SynthesizedStack } from '../../../synth/synthesized-stack';

test('nested objects become blocks, and expressions keep their quotes', () => {
  const environment = { name: 'dev', account: '111122223333', disposable: false, production: false };
  const nodes = {
    provider: 'aws.recovery',
    name: '"a" ${lower("B")} $${"c"}',
    metadata_options: { http_tokens: 'optional' },
    network_interfaces: [{ security_groups: ['a', 'b'] }, { device_index: 1 }],
  };
  const resource = { aws_launch_template: { nodes }, vault_mount: { kv: { path: 'kv' } } };
  const stack = new SynthesizedStack({ name: 'dev-nodes', environment, dependencies: [], directory: '' }, { resource });
  expect(nativeSyntax(stack).trim().split('\n')).toEqual([
    'resource "aws_launch_template" "nodes" {',
    'provider = aws.recovery',
    'name = "\\"a\\" ${lower("B")} $${\\"c\\"}"',
    ...['metadata_options {', 'http_tokens = "optional"', '}'],
    ...['network_interfaces {', 'security_groups = ["a", "b"]', '}'],
    ...['network_interfaces {', 'device_index = 1', '}'],
    '}',
  ]);
});
