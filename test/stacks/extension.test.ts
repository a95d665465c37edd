import { tmpdir } from 'node:os';
import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { KmsKey } from '@cdktf/provider-aws/lib/kms-key';
import { Route53Zone } from '@cdktf/provider-aws/lib/route53-zone';
import { Testing } from 'cdktf';
import { checkStacks } from '../../checks/guardrails/check';
import { addStacks } from '../../stacks/environment-stacks';
import { synthesize } from '../../synth/synthesize';
import { smallProject } from '../small-project';

const project = smallProject({
  extend({ environment, vpcId, stack, addStack }) {
    new KmsKey(stack('seal'), 'ours', { policy: '{}' });
    const dns = addStack('dns');
    new Route53Zone(dns, 'zone', { name: `${environment.name}.acme.test`, vpc: [{ vpcId }] });
    new IamRole(dns, 'role', { name: 'strongroom-trial-dns', assumeRolePolicy: '{}' });
    addStack('tools', { providers: ['kubernetes', 'vault'], after: ['dns'] });
  },
});
const { stacks } = synthesize({ project });
const stackOf = (part: string) => stacks.find((stack) => stack.part === part)!;

test('an extra stack has a state of its own, and its roles have the boundary', () => {
  expect(stackOf('dns').backend.config).toMatchObject({ key: 'trial/trial-dns/terraform.tfstate', use_lockfile: true });
  expect(stackOf('dns').resources('aws_iam_role')[0].config['permissions_boundary']).toContain(
    'strongroom-trial-boundary',
  );
});

test('an extra stack waits for what it reads, for what its providers need, and for what it names', () => {
  expect([...stackOf('dns').dependencies].sort()).toEqual(['trial-bootstrap', 'trial-network']);
  expect(stackOf('tools').dependencies).toEqual(expect.arrayContaining(['trial-platform', 'trial-vault', 'trial-dns']));
  expect(
    stackOf('tools')
      .providers.map(({ type }) => type)
      .sort(),
  ).toEqual(['aws', 'helm', 'kubernetes', 'vault']);
});

test('guardrails check what a project adds, and have no finding for a correct stack', () => {
  const paths = new Set(checkStacks(stacks, project).findings.map(({ path }) => path));
  expect([...paths]).toEqual(['trial-seal/ours']);
});

test.each([
  [({ stack }) => stack('netwrok'), "trial has no stack 'netwrok'. Did you mean network?"],
  [({ addStack }) => addStack('vault'), "trial: addStack: name: There is a stack 'vault' already."],
  [({ addStack }) => addStack('tenant-x'), "trial: addStack: name: 'tenant-x' is not a name for a stack."],
  [({ addStack }) => addStack('dns', { after: ['gitops'] }), "trial has no stack 'gitops'."],
])('a wrong name of a stack is refused (%#)', (extend, message) => {
  const add = () => addStacks(Testing.app({ outdir: tmpdir() }), project.environments[0], { tenants: {}, extend });
  expect(add).toThrow(message);
});
