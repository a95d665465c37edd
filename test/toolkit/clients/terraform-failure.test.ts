import { failureOf } from '../../../toolkit/clients/terraform-failure';

const program = { command: 'terraform', product: 'Terraform', registry: 'registry.terraform.io' } as const;
const stack = { name: 'dev-vault', directory: 'stack' };
const plan = '  + resource "vault_policy" "a" {\n      + policy = "planned value"\n    }\n';

function shown(errors: string, env: NodeJS.ProcessEnv = {}, command = 'plan'): string {
  const output = `${plan}${errors}\n${plan}`;
  return failureOf({ program, command, stack, exitCode: 1, output, errors, env, logFile: 'a.log' }).message;
}

test('the error is shown without the plan, the configuration, the values of expressions, and warnings', () => {
  const errors = `
Error: Invalid index

  with vault_policy.a,
  on cdk.tf.json line 1, in resource.vault_policy.a:
   1: {"resource":{"the whole":"stack"}}
    ├────────────────
    │ data.x.y.z is "planned value"

The given key does not identify an element.

Warning: Deprecated
`;
  expect(shown(errors)).toBe(`terraform plan of dev-vault failed with 1 (a.log):
Error: Invalid index
  with vault_policy.a,
The given key does not identify an element.`);
});

test('a failure without an error shows nothing of the plan', () => {
  expect(shown('Killed', {}, 'show')).toBe('terraform show of dev-vault failed with 1 (a.log):\nKilled');
});

test('of many errors, the first are shown', () => {
  const text = shown(Array.from({ length: 8 }, (_, index) => `Error: number ${index}\n`).join('\n'));
  expect(text).toMatch(/number 4\nThe log has 3 more\.$/);
});

test.each([
  ['a variable', 'dial postgres: hunter2+(x)', { TF_VAR_db_password: 'hunter2+(x)' }],
  ['a variable in a URL', 'dial ?p=hunter2%2F1', { TF_VAR_db_password: 'hunter2/1' }],
  ['a variable across lines', 'bad: my\nhunter2', { TF_VAR_db_password: 'my hunter2' }],
  ['a token of the caller', 'bad token hunter2', { VAULT_TOKEN: 'hunter2' }],
  ['a child token', `bad token hvs.${'hunter2'.repeat(4)}`, {}],
  ['a password in a URL', 'dial postgresql://vault:hunter2@db/x', {}],
  [
    'an inconsistent result',
    '.data: was cty.StringVal("hunter2 (a)"), but now\ncty.StringVal("hunter2").\n\nA bug.',
    {},
  ],
])('%s is hidden', (_, detail, env) => {
  const text = shown(`Error: refused\n\n${detail}`, env);
  expect(text).toContain('Error: refused');
  expect(text).not.toContain('hunter2');
});

test.each([
  ['No valid credential sources found', 'credential_process = aws configure export-credentials'],
  ['validating provider credentials: api error ExpiredToken: expired', 'The login to AWS has expired'],
  ['Error Configuring Resource Client\n\nno vault token set on Client', 'The login to Vault is missing'],
  ['failed to lookup token\n\nURL: GET https://v/v1/auth/token/lookup-self\nCode: 403. Errors:', 'Vault has expired'],
  ['Unauthorized', 'The login to Kubernetes was refused'],
  ['cluster unreachable: the server has asked for the client to\nprovide credentials', 'login to Kubernetes'],
])('%j names the login', (error, sentence) => {
  expect(shown(`Error: ${error}`)).toContain(sentence);
});

test('a refusal of AWS is not taken for a missing login', () => {
  expect(shown('Error: creating EC2 VPC: api error UnauthorizedOperation: not allowed')).not.toContain('login');
});

test('a state that OpenTofu wrote is not taken for an attack', () => {
  const errors = 'Error: Failed to query\n\nprovider\nregistry.opentofu.org/hashicorp/aws was not found';
  expect(shown(errors, {}, 'init')).toBe(
    'dev-vault: OpenTofu wrote its state, and this is Terraform. Set TERRAFORM_BINARY_NAME=tofu.',
  );
});

test.each([
  ['Instance cannot be destroyed', true],
  ['deleting EC2 VPC: api error UnauthorizedOperation', true],
  ['Invalid index', false],
])('after an interrupted creation, %j names the command that keeps the resource: %s', (error, named) => {
  const text = shown(`  # aws_vpc.network_1A is tainted, so must be replaced\n\nError: ${error}`);
  expect(text.endsWith('\n  terraform -chdir=stack untaint aws_vpc.network_1A')).toBe(named);
});
