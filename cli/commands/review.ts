import { type Command, Option } from 'commander';
import { UserError } from '../../constructs/user-error';
import { operations } from '../../constructs/vault/acl/operations';
import { command, environment, json } from '../command';
import * as values from '../option-values';

/** Commands that show what a project says and would change. They change nothing in AWS or Vault. */
export function addReviewCommands(program: Command): void {
  program.commandsGroup('Review:');
  command(
    program,
    'synth',
    'check the stacks of all environments, and write their Terraform JSON; write nothing and exit with 2 for a finding of a guardrail',
    'synth --env prod',
  )
    .summary('check all environments, and write their Terraform JSON')
    .option('--env <name>', 'report only this environment, with its details')
    .option('--details', 'show every stack, warning and waiver')
    .option(...json)
    .action(async (options) => (await import('../review/synth')).synthCommand(options));

  command(
    program,
    'check',
    'check types, guardrails and generated files, and refuse changes that would lose data or that an apply cannot make; exit with 2 for a finding of a guardrail, else with 1 if a check fails',
    'check --write',
  )
    .summary('check what a commit must pass, and update the generated files')
    .option('--write', 'update the generated files, if all other checks pass')
    .option(
      '--approve <path...>',
      'with --write: accept a refused change, after you have done its steps. The refusal names the path',
    )
    .option(...json)
    .action(async (options) => (await import('../review/check')).checkCommand(options));

  command(
    program,
    'plan',
    'show what an apply would change: who gains access, what is deleted, then the rest. Without credentials for AWS, compare with the default branch. Exit with 1 if the review is incomplete, else with 2 if there are changes',
    'plan dev',
  )
    .summary('show what an apply would change')
    .argument(
      '[name...]',
      'environments and stacks, such as dev, dev network or dev-network (default: all environments that are not disposable)',
    )
    .option('--base <branch>', 'compare with a branch or commit instead of what is deployed. It needs no credentials')
    .option(
      '--since <branch>',
      'also show removed stacks, and changes of stacks that are not planned, since a branch or commit',
    )
    .option('--affected', 'plan only the stacks that differ from their last apply, and those that depend on them')
    .option('--comment', 'print Markdown for a comment on a pull request')
    .option('--save', 'save the plans of this commit, for apply --saved')
    .option(...json)
    .action(async (names, options) => (await import('../review/plan')).planCommand(names, options));

  command(program, 'access', 'show who may do what inside Vault, and who can escalate privileges', 'access --env prod')
    .summary('show who may do what inside Vault')
    .option(
      '--live',
      'read the running Vault at VAULT_ADDR, which needs no project; exit with 3 if a part cannot be read',
    )
    .option('--policy', 'with --live: print the policy that it needs')
    .option('--env <name>', 'show only this environment; with --live, also where its Vault differs from the program')
    .option(
      '--path <path>',
      'show who can read this path, through which policy, and who could get access',
      values.apiPath,
    )
    .option('--write', 'write the report to docs/access, so that pull requests show changes')
    .option('--check', 'list the differences from docs/access; exit with 1 if there are any')
    .option('--html', 'write .strongroom/access.html, a page to explore who reaches what')
    .option('--base <branch>', 'with --html: show the differences from a branch or commit')
    .option(...json)
    .action(async (options) =>
      options.live
        ? (await import('../review/live-access')).liveAccessCommand(options)
        : (await import('../review/access')).accessCommand(options),
    );

  command(
    program,
    'scan',
    'scan the stacks that synth has written, their images, and the scripts and workflows of the project; exit with 1 if there are findings, else with 3 if a scan could not run',
    'scan checkov shellcheck',
  )
    .summary('run Checkov, Trivy and other scanners')
    .argument(
      '[scan...]',
      'terraform, trivy, checkov, kubeconform, gator, pods, images, shellcheck or workflows (default: all of them)',
    )
    .option(
      '--since <branch>',
      'scan only the images that were added since a branch or commit. The other scans stay complete',
    )
    .action(async (names, options) => (await import('../review/scan')).scanCommand(names, options));

  addAclCommands(program);

  addListCommands(program);
}

function addAclCommands(program: Command): void {
  const acl = program.command('acl').description('test Vault policies without a server');
  const can = command(
    acl,
    'can',
    'test whether a token with these policies may make a request, and show which rule decides; exit with 1 if it is denied, or depends on a missing --identity',
    'acl can --policy app.hcl --path secret/data/app --op read',
  )
    .requiredOption('--policy <file...>', 'files with the policies of the token, in HCL or JSON')
    .requiredOption('--path <path>', 'API path without /v1/, such as secret/data/app', values.apiPath)
    .addOption(
      new Option(
        '--op <operation>',
        'operation to test. For a write: create if the path does not exist yet, else update',
      )
        .choices(operations)
        .makeOptionMandatory(),
    )
    .option('--data <json>', 'parameters of the request, as a JSON object', values.jsonObject)
    .option(
      '--wrap-ttl <seconds>',
      'requested TTL of the response-wrapping token (default: no wrapping)',
      values.seconds,
    )
    .option('--identity <template=value...>', 'values of the client for templates, such as identity.entity.name=ana')
    .option(...json)
    .action(async (options) => (await import('../review/acl-can')).canCommand(options));
  // Commander would keep the last value, and answer another question than the first one.
  for (const name of ['path', 'op', 'data', 'wrap-ttl']) {
    let count = 0;
    can.on(`option:${name}`, () => {
      if (++count > 1)
        throw new UserError(`The option --${name} is given twice. Give it once: acl can tests one request.`);
    });
  }
  command(
    acl,
    'decide',
    'read requests from standard input, one JSON object per line, and write a decision or an error for each. A request has policies, path and op, and can have data, wrap_ttl_s and identity',
    `acl decide <<< '{"policies": ["path \\"a\\" { capabilities = [\\"read\\"] }"], "path": "a", "op": "read"}'`,
  ).action(async () => (await import('../../toolkit/review/acl/decide')).decide(process.stdin, process.stdout));
  command(
    acl,
    'lint',
    'find likely mistakes in policies; exit with 1 if a file cannot be read, else with 2 if there are findings',
    'acl lint app.hcl',
  )
    .argument('<file...>', 'files with policies in HCL or JSON, or folders of them')
    .option('--together', 'treat the files as the policies of one token')
    .option(...json)
    .action(async (files, options) => (await import('../review/acl-lint')).lintCommand(files, options));
}

function addListCommands(program: Command): void {
  const list = program.command('list').description('list images, charts, objects, connections and environments');
  command(list, 'images', 'list the container images that an environment deploys', 'list images prod')
    .argument(...environment)
    .action(async (name) => (await import('../review/list')).images(name));
  command(list, 'objects', 'print the Kubernetes objects of the tenants as JSON, for kubectl apply', 'list objects dr')
    .argument(...environment)
    .action(async (name) => (await import('../review/list')).objects(name));
  command(
    list,
    'charts',
    'list the Helm charts that an environment deploys, as arguments of helm pull',
    'list charts prod',
  )
    .argument(...environment)
    .action(async (name) => (await import('../review/list')).charts(name));
  command(
    list,
    'connections',
    'list the hosts outside the cluster that Vault calls by HTTPS, and how it reaches each',
    'list connections prod',
  )
    .argument(...environment)
    .action(async (name) => (await import('../review/list')).connections(name));
  command(
    list,
    'environments',
    'list the environments that pipelines deploy, in their order: all that are not disposable, or those in STRONGROOM_ENVIRONMENTS',
    'list environments --json',
  )
    .option(...json)
    .action(async (options) => (await import('../review/list')).environments(options));
}
