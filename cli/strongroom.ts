import { Argument, Command, CommanderError } from 'commander';
import { libraryVersion } from '../config/library';
import { UserError } from '../constructs/user-error';
import { runProgram } from '../synth/run-program';
import { VaultRefusal } from './clients/vault';
import { command, dryRun, environment, json, keys, strict } from './command';
import { addAclCommands, addPipelineCommands, addRecoveryCommands, addSnapshotCommands } from './command-groups';
import * as values from './option-values';
import { withSafeConsole } from './safe-console';
import { sentenceFor } from './usage-error';

/** Defines every command with its options. The code of a command is loaded when it runs, because the AWS clients load slowly. */
export function commandLine(): Command {
  const program = new Command('strongroom')
    .description('deploy and operate HashiCorp Vault on Amazon EKS')
    .version(libraryVersion)
    .exitOverride()
    // Commander wraps no column that is narrower than 40 characters by default.
    .configureHelp({ minWidthToWrap: 20 })
    .configureOutput({ outputError: () => {} });

  command(program, 'synth', 'check the stacks of all environments, and write their Terraform JSON', 'synth --env prod')
    .option('--env <name>', 'report only this environment')
    .option(...json)
    .action(async (options) => (await import('./synth')).synth(options));

  command(
    program,
    'access',
    'show who may do what inside Vault, and who can escalate privileges',
    'access --path ecommerce/data/payment-service/api-keys',
  )
    .option('--env <name>', 'show only this environment')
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
    .action(async (options) => (await import('./access')).access(options));

  const env = program.command('env').description('add environments');
  command(
    env,
    'new',
    'write the files of a new environment. In a terminal, it asks for what is not given; elsewhere it uses proposals',
    'env new qa --account 444455556666',
  )
    .argument('[name]', 'name of the new environment, such as qa')
    .option('--account <id>', 'AWS account ID')
    .option('--region <region>', 'AWS region')
    .option('--cidr <range>', 'address range of the VPC. The proposal overlaps no other environment')
    .option('--size <size>', 'small, medium or production')
    .option('--logins <kind>', 'how people log in to Vault: sso (single sign-on) or iam (IAM roles)')
    .option('--holders <list>', 'holders of recovery shares, as ann=<OpenPGP fingerprint>,ben=<OpenPGP fingerprint>')
    .option('--alerts <channel>', 'Slack channel for alerts, or none')
    .option('--cost-centre <name>', 'value of the tag cost-centre (default: that of the first environment)')
    .option('--from <file>', 'read answers from YAML, by the names of these options', values.existingFile)
    .option('--yes', 'do not ask for confirmation if another environment has the same account or holders')
    .action(async (name, options) => (await import('./env-new')).createEnvironment(name, options));

  const list = program.command('list').description('list images, charts, objects and environments');
  command(list, 'images', 'list the container images that an environment deploys', 'list images prod')
    .argument(...environment)
    .action(async (name) => (await import('./list')).images(name));
  command(list, 'objects', 'print the Kubernetes objects of the tenants, for kubectl', 'list objects dr')
    .argument(...environment)
    .action(async (name) => (await import('./list')).objects(name));
  command(
    list,
    'charts',
    'list the Helm charts that an environment deploys, as arguments of helm pull',
    'list charts prod',
  )
    .argument(...environment)
    .action(async (name) => (await import('./list')).charts(name));

  command(list, 'environments', 'list the environments that pipelines deploy', 'list environments --json')
    .option(...json)
    .action(async (options) => (await import('./list')).environments(options));

  addPipelineCommands(program);
  addAclCommands(program);

  command(
    program,
    'scan',
    'scan what npm start has written; exit with 1 if there are findings, else with 3 if a scan could not run',
    'scan checkov shellcheck',
  )
    .argument(
      '[scan...]',
      'terraform, trivy, checkov, kubeconform, gator, pods, images, shellcheck or workflows (default: all of them)',
    )
    .action(async (names) => (await import('./scan')).scan(names));

  command(
    program,
    'preflight',
    'check what an environment needs before its first apply, and show how to get it; exit with 1 if something is missing',
    'preflight dev',
  )
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('./preflight/preflight')).preflight(name, options));

  command(
    program,
    'bootstrap',
    "create or update an environment's state bucket and the IAM roles of its CI; run it as administrator",
    'bootstrap dev --plan',
  )
    .argument(...environment)
    .option('--plan', 'show what would change, and change nothing')
    .option('--yes', 'do not ask for confirmation')
    .option(...json)
    .action(async (name, options) => (await import('./bootstrap/bootstrap')).bootstrap(name, options));

  command(
    program,
    'plan',
    'show what an apply would change: who gains access, what is deleted, then the rest; exit with 2 if there are changes',
    'plan dev',
  )
    .argument('[name...]', 'environments and stacks, such as dev network (default: all that are not disposable)')
    .option('--base <branch>', 'compare the program with a branch or commit, without credentials')
    .option(
      '--since <branch>',
      'also show removed stacks, and changes of the stack bootstrap, since a branch or commit',
    )
    .option('--comment', 'print Markdown for a comment on a pull request')
    .option('--save', 'save the plans of this commit, for apply --saved')
    .option(...json)
    .action(async (names, options) => (await import('./plan/plan')).plan(names, options));

  command(program, 'apply', 'apply the stacks of an environment, in the order of their dependencies', 'apply dev')
    .argument(...environment)
    .argument('[stack...]', 'only these stacks, such as network or tenant-kgc')
    .option('--saved', 'apply the plans that plan --save has saved, and nothing else')
    .option('--digest <digest>', 'with --saved: apply only the plans of the review that names this digest')
    .option('--approve <path...>', 'allow to delete or replace this resource, which holds data')
    .option('--yes', 'do not ask for confirmation')
    .action(async (name, stacks, options) => (await import('./apply')).apply(name, stacks, options));

  command(
    program,
    'destroy',
    'delete everything that an environment has in AWS, and say what AWS keeps; run it as break-glass in production',
    'destroy dev',
  )
    .argument(...environment)
    .option('--yes', 'do not ask for confirmation. Disposable environments only')
    .action(async (name, options) => (await import('./destroy/destroy')).destroy(name, options));

  command(
    program,
    'init',
    'initialize Vault: give each holder a recovery share, configure Vault, revoke the root token',
    'init dev --dry-run',
  )
    .argument(...environment)
    .option(...keys)
    .option(
      '--record <file>',
      'record of the ceremony (default: .strongroom/ceremony/<environment>.json)',
      values.newOrExistingFile,
    )
    .option('--yes', 'do not ask for confirmation. Compare the fingerprints of the holders first')
    .option(...dryRun)
    .option('--start-over', 'create new shares, because the Vault that was initialized before no longer exists')
    .option('--accept-unproven-login', 'revoke the root token even though no login can be tested from here')
    .option(...json)
    .action(async (name, options) => (await import('./init/init')).init(name, options));

  addRecoveryCommands(program);

  command(
    program,
    'seed',
    'write the first values of all secrets that have none: random ones, and those that you are asked for',
    'seed dev --dry-run',
  )
    .argument(...environment)
    .option('--from-stdin', 'read answers from standard input: {"<mount>/<path>": {"<field>": "<value>"}}')
    .option(...dryRun)
    .option(...json)
    .action(async (name, options) => (await import('./seed')).seed(name, options));
  command(
    program,
    'rotate',
    'write a new version of every overdue secret whose values can be generated; exit with 1 if one stays overdue',
    'rotate prod --secret kgc/api-credentials',
  )
    .argument(...environment)
    .option('--secret <path...>', 'only these secrets, as <mount>/<path>')
    .option(...json)
    .action(async (name, options) => (await import('./rotate')).rotate(name, options));
  command(
    program,
    'rotation',
    'show class, age and maximum age of every secret; exit with 1 if one is overdue',
    'rotation prod',
  )
    .argument(...environment)
    .option(...json)
    .action(async (name, options) => (await import('./rotation')).rotation(name, options));

  addSnapshotCommands(program);

  command(
    program,
    'roll',
    'restart the Vault pods that do not run the deployed version: standbys first, the leader last',
    'roll prod --dry-run',
  )
    .argument(...environment)
    .option(...dryRun)
    .option('--limit <seconds>', 'time that a node may take to become healthy again', values.seconds, '180')
    .action(async (name, options) => (await import('./roll/roll')).roll(name, options));

  command(
    program,
    'doctor',
    'check everything that an environment depends on, and say what to do; exit with 1 if a check fails',
    'doctor prod',
  )
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('./doctor/doctor')).doctor(name, options));

  command(
    program,
    'verify',
    'test admission rules, network policies, backups and Falco with short-lived pods; exit with 1 if a test fails',
    'verify prod',
  )
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('./verify/verify')).verify(name, options));

  command(program, 'up', 'deploy an environment into a region of AWS on this machine, and open a shell there', 'up')
    .addArgument(new Argument('[environment]', 'a disposable environment').default('local', 'local, or the only one'))
    .argument('[command...]', 'command to run instead of a shell, after --')
    .action(async (_name, rest, _options, { args }) => (await import('../region/up')).up(args[0], rest));
  command(
    program,
    'down',
    'stop the region on this machine, and delete its data; exit with 0 if there is none',
    'down',
  ).action(async () => (await import('../region/down')).down());
  command(program, 'images', 'build the container images of a region, from Go modules and Debian packages', 'images')
    .argument('[folder]', 'folder for the archives (default: the one that up reads)')
    .option('--all', 'also build the images of monitoring, backups and the CSI driver')
    .action(async (folder, options) => (await import('../region/images/build-all')).images(folder, options));
  return program;
}

/** Runs the command line. @param args Without the program's name. @default - those of this process */
export function run(args: readonly string[] = process.argv.slice(2)): Promise<void> {
  return withSafeConsole(() => runProgram(() => parse(args)));
}

async function parse(args: readonly string[]): Promise<void> {
  try {
    await commandLine().parseAsync(args, { from: 'user' });
  } catch (error) {
    if (error instanceof VaultRefusal) throw new UserError(`Vault refuses ${error.message}`);
    if (!(error instanceof CommanderError)) throw error;
    // Commander has already printed the help or the version.
    process.exitCode = error.exitCode;
    if (error.code !== 'commander.help' && error.exitCode !== 0) throw new UserError(sentenceFor(error));
  }
}
