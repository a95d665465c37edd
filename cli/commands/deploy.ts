import { Argument, type Command } from 'commander';
import { command, dryRun, environment, json, keys, strict } from '../command';
import * as values from '../option-values';

/** Commands that deploy an environment, in the order of its first deployment. */
export function addDeployCommands(program: Command): void {
  program.commandsGroup('Deploy:');
  command(
    program,
    'preflight',
    'check what an environment needs before its first apply, and show how to get it; exit with 1 if something is missing or cannot be checked',
    'preflight dev',
  )
    .summary('check what an environment needs before its first apply')
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('../deploy/preflight')).preflightCommand(name, options));

  command(
    program,
    'bootstrap',
    "create or update an environment's state bucket and the IAM roles of its CI; run it as administrator",
    'bootstrap dev --plan',
  )
    .summary('create the state bucket and the IAM roles of CI')
    .argument(...environment)
    .option('--plan', 'show what would change, and change nothing')
    .option('--yes', 'do not ask for confirmation')
    .option(...json)
    .action(async (name, options) => (await import('../deploy/bootstrap')).bootstrapCommand(name, options));

  command(
    program,
    'apply',
    'apply the stacks of an environment, in the order of their dependencies. The stacks inside Vault need a login to Vault',
    'apply dev',
  )
    .summary('apply the stacks of an environment')
    .argument(...environment)
    .argument(
      '[stack...]',
      'only these stacks, such as network or tenant-shop (default: all but bootstrap; without a login to Vault, only those outside Vault)',
    )
    .option(
      '--saved',
      'apply the plans that plan --save has saved, and nothing else; exit with 2 if a stack still needs a plan',
    )
    .option(
      '--digest <digest>',
      'with --saved: apply only the plans that were reviewed. Their review shows the digest (default: the plans that were saved last)',
    )
    .option(
      '--approve <path...>',
      'allow the apply to delete or replace a resource that holds data. The refusal names the path',
    )
    .option('--yes', 'do not ask for confirmation')
    .action(async (name, stacks, options) => (await import('../deploy/apply')).applyCommand(name, stacks, options));

  command(
    program,
    'init',
    'initialize Vault: give each holder a recovery share, configure Vault, revoke the root token',
    'init dev --dry-run',
  )
    .summary('initialize Vault, and hand out the recovery shares')
    .argument(...environment)
    .option(...keys)
    .option(
      '--record <file>',
      'file for the record of the ceremony, from which an interrupted one continues (default: .strongroom/ceremony/<environment>.json)',
      values.newOrExistingFile,
    )
    .option('--yes', 'do not ask for confirmation. Compare the fingerprints of the holders first')
    .option(...dryRun)
    .option('--start-over', 'create new shares, because the Vault that was initialized before no longer exists')
    .option('--accept-unproven-login', 'revoke the root token even though no login can be tested from here')
    .option(...json)
    .action(async (name, options) => (await import('../deploy/init')).initCommand(name, options));

  command(
    program,
    'seed',
    'write the first values of all secrets and fields that have none. It generates random values, and asks for the others; exit with 1 if a secret cannot be written',
    'seed dev --dry-run',
  )
    .summary('write the first values of secrets, or replace one')
    .argument(...environment)
    .option('--secret <path...>', 'only these secrets, as <mount>/<path>')
    .option(
      '--from <file>',
      'read values from JSON or YAML: {"<mount>/<path>": {"<field>": "<value>"}}. With one --secret, also from .env',
    )
    .option('--from-stdin', 'read values from standard input, as with --from')
    .option(
      '--value-file <field=file...>',
      'with one --secret: read the value of a field from a file, such as key=tls.key',
    )
    .option(
      '--replace [field...]',
      'with one --secret: replace the values of these fields, and keep the others (default: the fields that you give values for)',
    )
    .option(...dryRun)
    .option(...json)
    .action(async (name, options) => (await import('../deploy/seed')).seedCommand(name, options));

  addPipelineCommands(program);

  command(
    program,
    'destroy',
    'delete everything that an environment has in AWS, or one stack, and say what stays; run it as break-glass',
    'destroy dev',
  )
    .summary('delete an environment, or one of its stacks')
    .argument(...environment)
    .argument('[stack]', 'only this stack, such as tenant-shop or monitoring, even if the program no longer has it')
    .option('--yes', 'do not ask for confirmation. Disposable environments only')
    .action(async (name, stack, options) =>
      stack === undefined
        ? (await import('../deploy/destroy')).destroyCommand(name, options)
        : (await import('../deploy/destroy')).destroyStackCommand(name, stack, options),
    );
}

function addPipelineCommands(program: Command): void {
  const ci = program.command('ci').description('commands for the jobs of a pipeline');
  command(
    ci,
    'login',
    'run a command with the credentials of a CI job for AWS and Vault, without storing them; exit with the code of the command',
    'ci login dev plan -- strongroom plan dev',
  )
    .argument(...environment)
    .addArgument(
      new Argument(
        '<job>',
        'kind of job: plan reviews a pull request, save saves the plans of main, apply applies them',
      ).choices(['plan', 'save', 'apply']),
    )
    .argument('[command...]', 'command to run, after --. It is required')
    .action(async (name, job, command) => (await import('../deploy/ci-login')).loginCommand(name, job, command));
  const reviews = [
    '<folder>',
    'folder with the output of plan --json of each environment',
    values.existingFolder,
  ] as const;
  command(ci, 'summary', 'merge the reviews of all environments, and print them as Markdown', 'ci summary reviews')
    .argument(...reviews)
    .option(
      '--changed',
      'print JSON instead: the environments to apply, with the digests of their saved plans. The list ends at the last changed one, or before an incomplete review',
    )
    .action(async (folder, options) => (await import('../deploy/ci-reports')).summaryCommand(folder, options));
  command(ci, 'comment', 'write the merged reviews into one comment on the pull request', 'ci comment reviews')
    .argument(...reviews)
    .action(async (folder) => (await import('../deploy/ci-reports')).commentCommand(folder));
  command(
    ci,
    'issue',
    'keep one issue open in the repository while an environment differs from the program, or cannot be planned',
    'ci issue reviews',
  )
    .argument(...reviews)
    .action(async (folder) => (await import('../deploy/ci-reports')).issueCommand(folder));
  command(
    ci,
    'vulnerabilities',
    "scan the images of the stacks that synth has written, except tenants' images in the account's ECR, and keep one issue open while one has findings, or cannot be scanned",
    'ci vulnerabilities',
  ).action(async () => (await import('../deploy/ci-reports')).vulnerabilitiesCommand());
}
